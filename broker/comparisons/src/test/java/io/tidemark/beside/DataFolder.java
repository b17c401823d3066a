package io.tidemark.beside;

import io.tidemark.broker.network.PortReservation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The data folder of one combined broker and controller, with settings for Tidemark and for Apache Kafka, which serve
 * it one after the other at the same address.
 */
public final class DataFolder implements AutoCloseable {
    private static final String CLUSTER_ID = "9f3JdCGVRsm0JsRSe-s-jQ";
    private static final String HOST = "127.0.0.1";

    private final PortReservation port;
    private final PortReservation controllerPort;
    private final Map<String, PortReservation> ports = new TreeMap<>();
    private final Path properties;
    private final Path data;

    DataFolder(Path parent) throws IOException {
        this(parent, true, List.of());
    }

    /**
     * @param votersByConfiguration true if the settings contain the voters, false if the formatting tool sets them
     * @param settings additional settings, as lines of the file
     */
    DataFolder(Path parent, boolean votersByConfiguration, List<String> settings) throws IOException {
        this(parent, votersByConfiguration, settings, Map.of());
    }

    /** @param listeners the security protocols of more listeners, by their names */
    DataFolder(Path parent, boolean votersByConfiguration, List<String> settings, Map<String, String> listeners)
            throws IOException {
        port = PortReservation.reserve(HOST, 0);
        controllerPort = PortReservation.reserve(HOST, 0);
        data = parent.resolve("data");
        StringBuilder addresses = new StringBuilder();
        StringBuilder protocols = new StringBuilder();
        for (Map.Entry<String, String> listener : listeners.entrySet()) {
            ports.put(listener.getKey(), PortReservation.reserve(HOST, 0));
            addresses.append(',').append(listener.getKey()).append("://").append(address(listener.getKey()));
            protocols.append(',').append(listener.getKey()).append(':').append(listener.getValue());
        }
        List<String> lines = new ArrayList<>(settings);
        lines.add((votersByConfiguration ? "controller.quorum.voters=1@" : "controller.quorum.bootstrap.servers=")
                + HOST + ":" + controllerPort.port());
        lines.addAll(List.of(
                "cluster.id=" + CLUSTER_ID,
                "process.roles=broker,controller",
                "node.id=1",
                "controller.listener.names=CONTROLLER",
                "listeners=PLAINTEXT://" + bootstrapServers() + ",CONTROLLER://" + HOST + ":" + controllerPort.port()
                        + addresses,
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT" + protocols,
                "log.dirs=" + data,
                "group.initial.rebalance.delay.ms=0",
                "offsets.topic.num.partitions=1",
                "offsets.topic.replication.factor=1",
                "transaction.state.log.num.partitions=1",
                "transaction.state.log.replication.factor=1",
                "transaction.state.log.min.isr=1"));
        properties = Files.write(parent.resolve("server.properties"), lines);
    }

    String bootstrapServers() {
        return HOST + ":" + port.port();
    }

    /** Returns the address of one of the additional listeners. */
    String address(String listener) {
        return HOST + ":" + ports.get(listener).port();
    }

    String controllerAddress() {
        return HOST + ":" + controllerPort.port();
    }

    String clusterId() {
        return CLUSTER_ID;
    }

    Path file(String partition, String name) {
        return data.resolve(partition).resolve(name);
    }

    /** Returns the log directory of the broker. */
    Path path() {
        return data;
    }

    /** Formats the empty folder with Apache Kafka's own tool. */
    void formatByKafka(String... options) throws Exception {
        List<String> arguments =
                new ArrayList<>(List.of("format", "--cluster-id", CLUSTER_ID, "--config", properties.toString()));
        arguments.addAll(List.of(options));
        ServerProcess.run(properties.getParent(), "kafka.tools.StorageTool", arguments.toArray(String[]::new));
    }

    ServerProcess serveByKafka() throws Exception {
        return ServerProcess.start("kafka.Kafka", properties, bootstrapServers());
    }

    /** Formats the empty folder, and serves it, with the jars of another release. */
    ServerProcess serveByRelease(String classPath) throws Exception {
        ServerProcess.run(
                classPath,
                properties.getParent(),
                "kafka.tools.StorageTool",
                "format",
                "-t",
                CLUSTER_ID,
                "-c",
                properties.toString());
        return ServerProcess.start(classPath, "kafka.Kafka", properties, bootstrapServers());
    }

    ServerProcess serveByOurs() throws Exception {
        return ServerProcess.start("io.tidemark.broker.Main", properties, bootstrapServers());
    }

    @Override
    public void close() throws IOException {
        port.close();
        controllerPort.close();
        for (PortReservation reserved : ports.values()) {
            reserved.close();
        }
    }
}
