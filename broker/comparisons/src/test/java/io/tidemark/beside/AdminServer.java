package io.tidemark.beside;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A node of Tidemark or Apache Kafka that is ready for admin requests: it has an authorizer and all coordinators. */
public record AdminServer(DataFolder folder, ServerProcess process, AdminScript script) implements AutoCloseable {
    /** A listener whose clients log in by SASL/PLAIN. */
    static final String SASL = "SASL";

    private static final List<String> SETTINGS = List.of(
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users=User:ANONYMOUS;User:alice",
            "delegation.token.secret.key=key",
            "log.roll.hours=100",
            "group.streams.initial.rebalance.delay.ms=0",
            // A slow machine must not fence the broker.
            "broker.session.timeout.ms=120000",
            "sasl.enabled.mechanisms=PLAIN",
            "listener.name.sasl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required"
                    + " user_alice=\"alice-secret\" user_bob=\"bob-secret\";",
            "listener.name.sasl.max.connections=500",
            "listener.name.sasl.plain.connections.max.reauth.ms=3600000",
            "no.such.config=5",
            "share.coordinator.state.topic.num.partitions=1",
            "share.coordinator.state.topic.replication.factor=1",
            "share.coordinator.state.topic.min.isr=1");

    /** @param parent where the folder of the server is created */
    static AdminServer start(Path parent, boolean isKafka) throws Exception {
        return start(parent, isKafka, List.of());
    }

    /** @param settings more lines for the file of settings */
    public static AdminServer start(Path parent, boolean isKafka, List<String> settings) throws Exception {
        DataFolder folder = new DataFolder(
                Files.createDirectory(parent.resolve(isKafka ? "kafka" : "ours")),
                true,
                Stream.concat(SETTINGS.stream(), settings.stream()).toList(),
                Map.of(SASL, "SASL_PLAINTEXT"));
        if (isKafka) {
            folder.formatByKafka();
        }
        ServerProcess process = isKafka ? folder.serveByKafka() : folder.serveByOurs();
        AdminServer server = new AdminServer(folder, process, new AdminScript(folder));
        try {
            server.script.prepare();
            return server;
        } catch (Exception e) {
            server.close();
            throw e;
        }
    }

    @Override
    public void close() throws Exception {
        script.close();
        process.close();
        folder.close();
    }
}
