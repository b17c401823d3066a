package io.tidemark.internal.explain.causes;

import static io.tidemark.internal.explain.causes.Steps.expect;
import static io.tidemark.internal.explain.causes.Steps.metric;
import static io.tidemark.internal.explain.causes.Steps.order;
import static io.tidemark.internal.explain.causes.Steps.read;
import static io.tidemark.internal.explain.causes.Steps.send;
import static io.tidemark.internal.explain.causes.Steps.sendAndForget;

import io.tidemark.Cluster;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.security.Security;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.GroupAuthorizationException;

/** Mistakes with logins and ACLs. */
enum RightsMistake implements Mistake {
    /**
     * The producer may write to another topic only, and nobody looks at the result of the send.
     *
     * @see <a href="https://github.com/confluentinc/confluent-kafka-python/issues/738">question</a>
     */
    MAY_NOT_WRITE {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Cluster cluster = scene.startWithAuthorizer();
            cluster.access().allow("ANONYMOUS", AclOperation.WRITE).onTopic(isMade ? "payments" : "orders");
            sendAndForget(scene.producer("shop"), order("order-1"));
            expect(1, scene.orders().committedRecords());
        }
    },

    /**
     * The consumer may read the topic, but its ACL is for another group.
     *
     * @see <a href="https://github.com/confluentinc/examples/issues/175">question</a>
     */
    MAY_NOT_JOIN_GROUP {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            Cluster cluster = scene.startWithAuthorizer();
            cluster.access()
                    .allow("ANONYMOUS", AclOperation.WRITE, AclOperation.READ)
                    .onTopic("orders");
            cluster.access().allow("ANONYMOUS", AclOperation.READ).onGroup(isMade ? "shipping" : "billing");
            send(scene.producer("shop"), "order-1");
            Consumer<String, String> billing = scene.subscriber("billing-1");
            List<String> received = new ArrayList<>();
            try {
                received.addAll(read(billing, 1));
            } catch (GroupAuthorizationException e) {
                billing.close();
            }
            expect(1, received);
        }
    },

    /**
     * The producer logs in with a wrong password.
     *
     * @see <a href="https://github.com/bitnami/charts/issues/24598">question</a>
     */
    WRONG_PASSWORD {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(RightsMistake::withLogin);
            Producer<String, String> shop =
                    scene.producer("shop", login(isMade ? "outdated-secret" : "current-secret"));
            scene.runUntilStuck(
                    () -> shop.send(order("order-1")).get(),
                    () -> metric(shop.metrics(), "failed-authentication-total") > 0);
            expect(1, scene.orders().committedRecords());
        }
    },

    /**
     * The producer has a password but the default security protocol, so the broker closes each of its connections.
     *
     * @see <a href="https://github.com/aio-libs/aiokafka/issues/753">question</a>
     */
    NO_SECURITY_PROTOCOL {
        @Override
        public void run(Scene scene, boolean isMade) throws Exception {
            scene.start(RightsMistake::withLogin);
            Producer<String, String> shop = scene.producer(
                    "shop", login("current-secret"), "security.protocol=" + (isMade ? "PLAINTEXT" : "SASL_PLAINTEXT"));
            scene.runUntilStuck(
                    () -> shop.send(order("order-1")).get(),
                    () -> isMade && metric(shop.metrics(), "connection-close-total") >= 2);
            expect(1, scene.orders().committedRecords());
        }
    };

    private static Cluster.Builder withLogin(Cluster.Builder builder) {
        return builder.security(Security.PLAIN).user("alice", "current-secret").topic("orders");
    }

    private static String login(String password) {
        return "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required"
                + " username=\"alice\" password=\"" + password + "\";";
    }
}
