package io.tidemark.broker;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.tidemark.broker.BrokerConfig.UnknownNames;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.broker.time.SystemClock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A node with both roles and a listener {@code CLIENTS} with any security protocol. Other nodes would use its plaintext
 * listener.
 */
final class SecuredNode implements Closeable {
    static final String LISTENER = "CLIENTS";
    static final String PREFIX = "listener.name.clients.";

    private final PortReservation controllerPort;
    private final Broker broker;
    final SystemClock clock = new SystemClock();

    private SecuredNode(Path folder, String securityProtocol, Map<String, String> settings) throws IOException {
        controllerPort = PortReservation.reserve("127.0.0.1", 0);
        Map<String, String> properties = new TreeMap<>(Map.of(
                "process.roles", "broker,controller",
                "node.id", "1",
                "listeners",
                        "PLAINTEXT://127.0.0.1:0,CLIENTS://127.0.0.1:0,CONTROLLER://127.0.0.1:" + controllerPort.port(),
                "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,CLIENTS:" + securityProtocol,
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@127.0.0.1:" + controllerPort.port(),
                "offsets.topic.num.partitions", "1",
                "offsets.topic.replication.factor", "1",
                "group.initial.rebalance.delay.ms", "0",
                "log.dirs", folder.resolve("node-1").toString()));
        properties.putAll(settings);
        if (settings.containsKey("authorizer.class.name")) {
            addNodeLogin(properties);
        }
        broker = Broker.create(BrokerConfig.of(properties, UnknownNames.REJECT), new SystemEnvironment(clock, 42));
    }

    /** With an authorizer, the node needs rights on the controllers' listener. */
    private static void addNodeLogin(Map<String, String> properties) {
        properties.merge(
                "listener.security.protocol.map",
                "",
                (map, none) -> map.replace("CONTROLLER:PLAINTEXT", "CONTROLLER:SASL_PLAINTEXT"));
        properties.put("sasl.mechanism.controller.protocol", "PLAIN");
        properties.put("listener.name.controller.sasl.enabled.mechanisms", "PLAIN");
        properties.put(
                "listener.name.controller.plain.sasl.jaas.config",
                "PlainLoginModule required username=node password=node user_node=node user_client=client;");
        properties.merge("super.users", "User:node", (users, node) -> users + ";" + node);
    }

    static SecuredNode start(Path folder, String securityProtocol, Map<String, String> settings) throws Exception {
        SecuredNode node = new SecuredNode(folder, securityProtocol, settings);
        try {
            node.broker.start().get(60, SECONDS);
            return node;
        } catch (Exception e) {
            node.close();
            throw e;
        }
    }

    int port() {
        return broker.port(LISTENER);
    }

    Broker broker() {
        return broker;
    }

    /** Returns the settings of a client of the secured listener. */
    Map<String, Object> clientSettings(Map<String, ?> security) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers", "localhost:" + port(),
                "default.api.timeout.ms", "30000",
                "request.timeout.ms", "30000",
                "enable.metrics.push", "false"));
        settings.putAll(security);
        return settings;
    }

    Admin admin(Map<String, ?> security) {
        return Admin.create(clientSettings(security));
    }

    /** Returns an admin client on the plaintext listener. */
    Admin admin() {
        return admin(Map.of("bootstrap.servers", "localhost:" + broker.port("PLAINTEXT")));
    }

    KafkaProducer<String, String> producer(Map<String, ?> security) {
        Map<String, Object> settings = clientSettings(security);
        settings.remove("default.api.timeout.ms");
        settings.put("max.block.ms", "30000");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(Map<String, ?> security) {
        Map<String, Object> settings = clientSettings(security);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, "billing");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    @Override
    public void close() throws IOException {
        broker.kill();
        controllerPort.close();
    }
}
