package io.tidemark.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.BrokerEnvironment.HostLimits;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.transport.NodeHost;
import io.tidemark.broker.types.FolderNames;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates topics on a disk that has the limits of Windows for names, whatever the system of this test is. */
class FolderNamesIT {
    @TempDir
    Path folder;

    @Test
    void refusesTopicsThatCannotHaveAFolderAndServesOn() throws Exception {
        BrokerEnvironment environment = new WindowsNames(new SystemEnvironment(new SystemClock(), 1), folder);
        try (LocalCluster cluster = new LocalCluster(folder, 1, 0, Map.of(), environment)) {
            cluster.start().get(30, SECONDS);
            Map<String, Object> config = Map.of("bootstrap.servers", cluster.bootstrapServers());
            try (Admin admin = Admin.create(config)) {
                assertThatThrownBy(() -> create(admin, "orders", "Orders"))
                        .hasCauseInstanceOf(InvalidTopicException.class)
                        .hasMessageContainingAll("[orders]", "[Orders]", "ignores case");
                await("one of the two")
                        .until(() -> admin.listTopics().names().get().size() == 1);
                String first = admin.listTopics().names().get().iterator().next();
                for (String name : List.of("ORDERS", "__Consumer_Offsets", "__CLUSTER_METADATA")) {
                    assertThatThrownBy(() -> create(admin, name)).hasMessageContaining("ignores case");
                }
                for (String name : List.of("con.events", "PRN.a.b", "Aux.", "nul.x", "com1.x", "lpt9.x")) {
                    assertThatThrownBy(() -> create(admin, name)).hasMessageContaining("Windows reserves");
                }
                for (String name : List.of("ORDERS", "con.events")) {
                    assertThatThrownBy(() -> send(config, name)).hasCauseInstanceOf(InvalidTopicException.class);
                }
                create(admin, "con", "com.example", "com10.x", "events.con");
                assertThat(send(config, first)).isZero();

                admin.deleteTopics(List.of(first)).all().get(30, SECONDS);
                create(admin, "ORDERS");

                await("the new spelling")
                        .until(() -> admin.listTopics().names().get().contains("ORDERS"));
                assertThat(send(config, "ORDERS")).isZero();
            }
        }
    }

    private static void create(Admin admin, String... names) throws Exception {
        admin.createTopics(Stream.of(names)
                        .map(name -> new NewTopic(name, 1, (short) 1))
                        .toList())
                .all()
                .get(30, SECONDS);
    }

    private static long send(Map<String, Object> config, String topic) throws Exception {
        try (Producer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            return producer.send(new ProducerRecord<>(topic, "value"))
                    .get(30, SECONDS)
                    .offset();
        }
    }

    /** Stores every name below the root in lower case. */
    private record WindowsNames(SystemEnvironment system, Path root) implements BrokerEnvironment {
        @Override
        public Clock clock() {
            return system.clock();
        }

        @Override
        public long seed() {
            return system.seed();
        }

        @Override
        public NodeHost newHost(String threadName, HostLimits limits, Consumer<Throwable> onFault) {
            return system.newHost(threadName, limits, onFault);
        }

        @Override
        public Disk disk(int nodeId) {
            Disk real = system.disk(nodeId);
            return (Disk) Proxy.newProxyInstance(
                    Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                        if (method.getReturnType() == FolderNames.class) {
                            return new FolderNames(true, true);
                        }
                        try {
                            return method.invoke(
                                    real,
                                    Stream.ofNullable(arguments)
                                            .flatMap(Stream::of)
                                            .map(this::folded)
                                            .toArray());
                        } catch (InvocationTargetException e) {
                            throw e.getTargetException();
                        }
                    });
        }

        private Object folded(Object argument) {
            return argument instanceof Path path
                    ? root.resolve(root.relativize(path).toString().toLowerCase(Locale.ROOT))
                    : argument;
        }
    }
}
