package io.tidemark.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.access.AccessTable.Right;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.overload.RawClient;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.protocol.message.FindCoordinatorRequest;
import io.tidemark.broker.protocol.message.OffsetFetchRequest;
import io.tidemark.broker.protocol.message.SaslAuthenticateRequest;
import io.tidemark.broker.protocol.message.SaslHandshakeRequest;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with an authorizer and a topic of two partitions, to which tests send single requests as one of two users. */
@Timeout(120)
abstract class GuardedNodeFixture {
    /** The name of the topic, and of a group. */
    static final String ORDERS = "orders";

    static final String SUPER_USER = "node";

    /** A user who has no rights at first. */
    static final String CLIENT = "client";

    static final String BROKER = SecuredNode.LISTENER;
    static final String CONTROLLER = "CONTROLLER";

    private static final Pattern ERROR = Pattern.compile("[eE]rrorCode=(-?\\d+)");

    private final List<RawClient> connections = new ArrayList<>();
    private final Map<String, String> settings = new HashMap<>();
    private @Nullable SecuredNode secondBroker;

    @TempDir
    Path folder;

    SecuredNode node;
    RawClient admin;
    Uuid ordersId;

    /** @param features the value of {@code cluster.features} */
    void start(String features) throws Exception {
        settings.put("cluster.features", features);
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("sasl.enabled.mechanisms", "PLAIN");
        settings.put(
                SecuredNode.PREFIX + "plain.sasl.jaas.config",
                "PlainLoginModule required user_node=node user_client=client;");
        settings.put("delegation.token.secret.key", "key");
        settings.put("group.min.session.timeout.ms", "1");
        for (String topic : List.of("share.coordinator.state.topic", "transaction.state.log")) {
            settings.put(topic + ".replication.factor", "1");
            settings.put(topic + ".min.isr", "1");
            settings.put(topic + ".num.partitions", "1");
        }
        node = SecuredNode.start(folder, "SASL_PLAINTEXT", settings);
        admin = connect(BROKER, SUPER_USER);
        ordersId = createTopic(ORDERS);
    }

    /** Starts a broker that is no controller. New connections to a broker's listener go to it. */
    void useSecondBroker() throws Exception {
        settings.put("node.id", "20");
        settings.put("process.roles", "broker");
        settings.put("listeners", "PLAINTEXT://127.0.0.1:0,CLIENTS://127.0.0.1:0");
        settings.put("controller.quorum.voters", "1@127.0.0.1:" + node.broker().port(CONTROLLER));
        secondBroker = SecuredNode.start(folder.resolve("second"), "SASL_PLAINTEXT", settings);
    }

    @AfterEach
    void stop() throws IOException {
        for (RawClient connection : connections) {
            connection.close();
        }
        if (secondBroker != null) {
            secondBroker.close();
        }
        node.close();
    }

    Uuid createTopic(String name) throws Exception {
        var topic = new CreateTopicsRequest.CreatableTopic()
                .setName(name)
                .setNumPartitions(2)
                .setReplicationFactor((short) 1);
        var created = (CreateTopicsResponse)
                call(admin, 7, new CreateTopicsRequest().setTimeoutMs(30_000).setTopics(List.of(topic)));
        soon("the topic").until(() -> metadata().topics().topic(name) != null);
        return created.topics().get(0).topicId();
    }

    void startCoordinators() {
        repeat(3, new FindCoordinatorRequest().setKey(ORDERS));
        repeat(3, new FindCoordinatorRequest().setKeyType((byte) 1).setKey(ORDERS));
        repeat(
                6,
                new FindCoordinatorRequest()
                        .setKeyType((byte) 2)
                        .setCoordinatorKeys(List.of(ORDERS + ":" + ordersId + ":0")));
        repeat(7, new OffsetFetchRequest().setGroupId(ORDERS).setTopics(null));
    }

    /** Sends a request as the super user until it succeeds. */
    void repeat(int version, ApiMessage request) {
        soon(request.toString())
                .untilAsserted(
                        () -> assertThat(errors(call(admin, version, request))).isEmpty());
    }

    static ConditionFactory soon(String alias) {
        return await(alias).atMost(Duration.ofSeconds(30)).pollInSameThread().pollInterval(Duration.ofMillis(5));
    }

    MetadataImage metadata() throws Exception {
        return node.broker().snapshot().get(30, SECONDS).metadata();
    }

    void allow(AclOperation operation, ResourceType type, String name) throws Exception {
        new BrokerRights(node.broker(), "User:" + CLIENT).allow(new Right(operation, type, name));
    }

    RawClient connect(String listener, String user) throws IOException {
        SecuredNode target = secondBroker != null && listener.equals(BROKER) ? secondBroker : node;
        RawClient client = new RawClient(target.broker().port(listener));
        connections.add(client);
        call(client, 1, new SaslHandshakeRequest().setMechanism("PLAIN"));
        byte[] token = ("\0" + user + "\0" + user).getBytes(StandardCharsets.UTF_8);
        assertThat(errors(call(client, 2, new SaslAuthenticateRequest().setAuthBytes(token))))
                .isEmpty();
        return client;
    }

    static ApiMessage call(RawClient client, int version, ApiMessage request) throws IOException {
        ApiKey api = Objects.requireNonNull(ApiKey.forId(request.apiKey()));
        client.send(RawClient.wire(api, version, request));
        return client.read(api, version);
    }

    /** Returns the errors in a response, wherever they are. */
    static List<ErrorCode> errors(Object response) {
        return ERROR.matcher(response.toString())
                .results()
                .map(found -> ErrorCode.forCode(Short.parseShort(found.group(1))))
                .filter(error -> error != ErrorCode.NONE)
                .toList();
    }
}
