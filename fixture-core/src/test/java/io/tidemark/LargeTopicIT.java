package io.tidemark;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.settings.BackendType;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.SegmentState;
import java.nio.file.Path;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The replicas of a topic with more than 100 partitions get their files with their first record. */
class LargeTopicIT {
    private final Cluster cluster = Cluster.builder()
            .backend(BackendType.IN_JVM)
            .brokers(3)
            .topic("small", topic -> topic.partitions(100).replicationFactor(1))
            .topic("large", topic -> topic.partitions(101))
            .start();

    @AfterEach
    void close() {
        cluster.close();
    }

    private Path folder(int brokerId, String name) {
        return cluster.node(brokerId).logDirectory().resolve(name);
    }

    @Test
    void anEmptyReplicaHasNoFolderButShowsItsEmptySegment() {
        assertThat(folder(cluster.partition("small", 99).leader(), "small-99")).isDirectory();
        assertThat(folder(1, "large-7")).doesNotExist();
        assertThat(cluster.partition("large", 7).segments(1).snapshot())
                .filteredOn(SegmentState::active)
                .extracting(SegmentState::baseOffset)
                .containsExactly(0L);
    }

    @Test
    void emptyAndFilledReplicasSurviveAPowerLoss() throws Exception {
        Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
        producer.send(new ProducerRecord<>("large", 7, null, "before")).get();

        cluster.node(1).losePower(1);
        cluster.node(1).restart();
        producer.send(new ProducerRecord<>("large", 8, null, "after")).get();

        assertThat(cluster.partition("large", 7)).eventually().hasIsr(1, 2, 3);
        assertThat(cluster.partition("large", 8)).eventually().hasIsr(1, 2, 3);
        assertThat(cluster.partition("large", 7).recordsOn(1))
                .extracting(ReplicaRecord::offset)
                .containsExactly(0L);
        assertThat(cluster.partition("large", 8).recordsOn(1))
                .extracting(ReplicaRecord::offset)
                .containsExactly(0L);
    }
}
