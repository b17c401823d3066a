package io.tidemark.gallery.reported;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** A Flink job that copies each record at least once, and starts from its last checkpoint. */
final class CopyingJob implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";

    private final MiniCluster flink;

    CopyingJob(String servers, Path checkpoints) {
        try {
            Configuration settings = settings(checkpoints);
            flink = new MiniCluster(new MiniClusterConfiguration.Builder()
                    .setConfiguration(settings)
                    .setCommonBindAddress(LOOPBACK)
                    .withRandomPorts()
                    .build());
            flink.start();
            flink.submitJob(job(settings, servers)).get();
        } catch (Exception e) {
            throw new IllegalStateException("Cannot start the Flink job", e);
        }
    }

    private static JobGraph job(Configuration settings, String servers) {
        KafkaSource<String> input = KafkaSource.<String>builder()
                .setBootstrapServers(servers)
                .setTopics(Clients.INPUT)
                .setGroupId(Clients.GROUP)
                .setProperty("isolation.level", "read_committed")
                .setProperty("fetch.max.wait.ms", "100")
                .setValueOnlyDeserializer(new SimpleStringSchema())
                .build();
        KafkaSink<String> output = KafkaSink.<String>builder()
                .setBootstrapServers(servers)
                .setDeliveryGuarantee(DeliveryGuarantee.AT_LEAST_ONCE)
                .setRecordSerializer(KafkaRecordSerializationSchema.builder()
                        .setTopic(Clients.OUTPUT)
                        .setValueSerializationSchema(new SimpleStringSchema())
                        .build())
                .build();
        var environment = new StreamExecutionEnvironment(settings);
        environment
                .fromSource(input, WatermarkStrategy.noWatermarks(), "input")
                .uid("input")
                .sinkTo(output)
                .uid("output");
        return environment.getStreamGraph().getJobGraph();
    }

    private static Configuration settings(Path checkpoints) throws IOException {
        var settings = new Configuration();
        List.of(
                        "rest.address",
                        "rest.bind-address",
                        "jobmanager.bind-host",
                        "taskmanager.bind-host",
                        "taskmanager.host")
                .forEach(name -> settings.setString(name, LOOPBACK));
        settings.setString("parallelism.default", "1");
        // The closure cleaner reads private fields of the JDK, which Java 25 refuses.
        settings.setString("pipeline.closure-cleaner-level", "NONE");
        settings.setString("taskmanager.memory.network.min", "4 mb");
        settings.setString("taskmanager.memory.network.max", "4 mb");
        settings.setString("restart-strategy.type", "fixed-delay");
        settings.setString("restart-strategy.fixed-delay.attempts", Integer.toString(Integer.MAX_VALUE));
        settings.setString("restart-strategy.fixed-delay.delay", "200 ms");
        settings.setString("execution.checkpointing.interval", "300 ms");
        settings.setString("execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION");
        settings.setString("state.checkpoints.dir", checkpoints.toUri().toString());
        lastCheckpoint(checkpoints)
                .ifPresent(last -> settings.setString(
                        "execution.savepoint.path", last.toUri().toString()));
        return settings;
    }

    /** A complete checkpoint has the file {@code JOB/chk-NUMBER/_metadata}, and a restored job continues the numbers. */
    private static Optional<Path> lastCheckpoint(Path checkpoints) throws IOException {
        try (var complete = Files.find(checkpoints, 3, (file, _) -> file.endsWith("_metadata"))) {
            return complete.map(Path::getParent).max(Comparator.comparingLong(CopyingJob::numberOf));
        }
    }

    private static long numberOf(Path checkpoint) {
        return Long.parseLong(checkpoint.getFileName().toString().replace("chk-", ""));
    }

    @Override
    public void close() throws Exception {
        flink.close();
    }
}
