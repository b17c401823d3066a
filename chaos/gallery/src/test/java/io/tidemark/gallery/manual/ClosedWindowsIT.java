package io.tidemark.gallery.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.requests.ClientFault;
import io.tidemark.state.ReplicaRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A verdict on a count that writes only the final result of each window. */
@Tag("long")
@Timeout(600)
class ClosedWindowsIT {
    private final Cluster cluster =
            Cluster.builder().brokers(1).topic("orders").topic("counts").start();
    private final ExactlyOnce test = ExactlyOnce.on(cluster)
            .from("orders")
            .only(ClientFault.KILL, ClientFault.UNORDERED_TIMESTAMPS)
            .stopAtFirstFinding();

    @TempDir
    Path folder;

    @BeforeEach
    void describeInput() {
        // docs: closing-windows
        test.inputExample(new ProducerRecord<>("orders", "shop-${n % 3}", "order-${n}"))
                .closingWindows(Duration.ofSeconds(10));
        // docs: end
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void holdsWithTransactions() throws Exception {
        test.pipeline(1, counting("exactly_once_v2")).verify();

        assertThat(counts()).containsOnly("4");
    }

    @Test
    void countsTwiceWithoutThem() {
        assertThatThrownBy(test.atLeastOnce().pipeline(1, counting("at_least_once"))::verify)
                .hasMessageContainingAll("BROKEN", "counts.value");
        assertThat(counts()).anyMatch(count -> !count.equals("4"));
    }

    @Test
    void longWindowsNeedAConfig() {
        assertThatThrownBy(test.closingWindows(Duration.ofHours(1)).pipeline(1, counting("exactly_once_v2"))::verify)
                .hasMessageContaining("log.message.timestamp.after.max.ms");
    }

    private List<String> counts() {
        return cluster.topic("counts").readCommittedRecords().stream()
                .map(ReplicaRecord::valueText)
                .toList();
    }

    private Pipeline.Factory counting(String guarantee) {
        return instance -> Pipeline.of(() -> {
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                    .groupByKey()
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10)))
                    .count()
                    .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                    .toStream((window, count) -> window.toString())
                    .mapValues(count -> Long.toString(count))
                    .to("counts", Produced.with(Serdes.String(), Serdes.String()));
            Properties config = new Properties();
            config.putAll(instance.clientConfig());
            config.put("application.id", "counter");
            config.put("processing.guarantee", guarantee);
            config.put("commit.interval.ms", "100");
            config.put("state.dir", folder.resolve(UUID.randomUUID().toString()).toString());
            KafkaStreams streams = new KafkaStreams(builder.build(), config);
            streams.start();
            return streams;
        });
    }
}
