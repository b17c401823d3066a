package io.tidemark.gallery.frameworks;

import io.tidemark.chaos.exactlyonce.Pipeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.FilterFunction;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.reader.deserializer.KafkaRecordDeserializationSchema;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.Collector;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A Flink job that writes a bill for each order, and starts from its last checkpoint. The wrong form relies on
 * exactly-once checkpoints alone: its sink has no transactions, so it repeats what it wrote after the checkpoint.
 */
final class FlinkBilling {
    private static final String LOOPBACK = "127.0.0.1";

    private FlinkBilling() {}

    static MiniCluster start(Pipeline.Instance instance, Path checkpoints, boolean isCorrect) {
        return start(instance, checkpoints, isCorrect, value -> true);
    }

    static MiniCluster start(
            Pipeline.Instance instance, Path checkpoints, boolean hasTransactions, FilterFunction<byte[]> isBilled) {
        try {
            Configuration settings = settings(checkpoints);
            JobGraph job = job(settings, instance, hasTransactions, isBilled);
            MiniCluster flink = new MiniCluster(new MiniClusterConfiguration.Builder()
                    .setConfiguration(settings)
                    .setCommonBindAddress(LOOPBACK)
                    .withRandomPorts()
                    .build());
            flink.start();
            flink.submitJob(job).get();
            return flink;
        } catch (Exception e) {
            throw new IllegalStateException("Cannot start the Flink job", e);
        }
    }

    private static JobGraph job(
            Configuration settings,
            Pipeline.Instance instance,
            boolean hasTransactions,
            FilterFunction<byte[]> isBilled) {
        String output = instance.output();
        KafkaSource<Tuple2<byte[], byte[]>> orders = KafkaSource.<Tuple2<byte[], byte[]>>builder()
                .setBootstrapServers(instance.bootstrapServers())
                .setTopics(instance.input())
                .setGroupId(instance.group())
                .setProperty("isolation.level", "read_committed")
                .setProperty("fetch.max.wait.ms", "100")
                .setDeserializer(new KeyAndValue())
                .build();
        KafkaSink<Tuple2<byte[], byte[]>> bills = KafkaSink.<Tuple2<byte[], byte[]>>builder()
                .setBootstrapServers(instance.bootstrapServers())
                .setDeliveryGuarantee(
                        hasTransactions ? DeliveryGuarantee.EXACTLY_ONCE : DeliveryGuarantee.AT_LEAST_ONCE)
                .setTransactionalIdPrefix(instance.group())
                // A checkpoint's transaction must outlast a restart. Flink's default is more than brokers allow.
                .setProperty("transaction.timeout.ms", "900000")
                .setRecordSerializer((order, context, timestamp) -> new ProducerRecord<>(output, order.f0, order.f1))
                .build();
        StreamExecutionEnvironment environment = new StreamExecutionEnvironment(settings);
        environment
                .fromSource(orders, WatermarkStrategy.noWatermarks(), "orders")
                .uid("orders")
                .filter(order -> isBilled.filter(order.f1))
                .sinkTo(bills)
                .uid("bills");
        return environment.getStreamGraph().getJobGraph();
    }

    private static Configuration settings(Path checkpoints) throws IOException {
        Configuration settings = new Configuration();
        List.of(
                        "rest.address",
                        "rest.bind-address",
                        "jobmanager.bind-host",
                        "taskmanager.bind-host",
                        "taskmanager.host")
                .forEach(name -> settings.setString(name, LOOPBACK));
        settings.setString("parallelism.default", "1");
        settings.setString("taskmanager.memory.network.min", "4 mb");
        settings.setString("taskmanager.memory.network.max", "4 mb");
        settings.setString("restart-strategy.type", "fixed-delay");
        settings.setString("restart-strategy.fixed-delay.attempts", Integer.toString(Integer.MAX_VALUE));
        settings.setString("restart-strategy.fixed-delay.delay", "200 ms");
        settings.setString("execution.checkpointing.mode", "EXACTLY_ONCE");
        settings.setString("execution.checkpointing.interval", "300 ms");
        settings.setString("execution.checkpointing.dir", checkpoints.toUri().toString());
        settings.setString("execution.checkpointing.externalized-checkpoint-retention", "RETAIN_ON_CANCELLATION");
        lastCheckpoint(checkpoints)
                .ifPresent(last -> settings.setString(
                        "execution.state-recovery.path", last.toUri().toString()));
        return settings;
    }

    /** A complete checkpoint has the file {@code JOB/chk-NUMBER/_metadata}, and a restored job continues the numbers. */
    private static Optional<Path> lastCheckpoint(Path checkpoints) throws IOException {
        try (Stream<Path> complete = Files.find(checkpoints, 3, (file, attributes) -> file.endsWith("_metadata"))) {
            return complete.map(Path::getParent).max(Comparator.comparingLong(FlinkBilling::numberOf));
        }
    }

    private static long numberOf(Path checkpoint) {
        return Long.parseLong(checkpoint.getFileName().toString().replace("chk-", ""));
    }

    private static final class KeyAndValue implements KafkaRecordDeserializationSchema<Tuple2<byte[], byte[]>> {
        private static final long serialVersionUID = 1;

        @Override
        public void deserialize(ConsumerRecord<byte[], byte[]> order, Collector<Tuple2<byte[], byte[]>> orders) {
            orders.collect(Tuple2.of(order.key(), order.value()));
        }

        @Override
        public TypeInformation<Tuple2<byte[], byte[]>> getProducedType() {
            return Types.TUPLE(Types.PRIMITIVE_ARRAY(Types.BYTE), Types.PRIMITIVE_ARRAY(Types.BYTE));
        }
    }
}
