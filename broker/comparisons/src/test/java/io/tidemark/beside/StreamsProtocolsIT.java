package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.streams.errors.MissingSourceTopicException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests Kafka Streams with each group protocol, with state, exactly-once processing and a death of the coordinator. */
@Tag("long")
@Timeout(240)
class StreamsProtocolsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"streams", "classic"})
    void everyWordIsCountedOnceWhileInstancesAndTheCoordinatorChange(String protocol) throws Exception {
        try (Cluster cluster = cluster();
                ApprovedLines lines = new ApprovedLines(cluster.bootstrapServers())) {
            CountsReader counts = new CountsReader(cluster, "read_committed");
            WordCount first = new WordCount(cluster.bootstrapServers(), protocol, folder.resolve("first"));
            sendAndCount(lines, counts);

            try (WordCount second = new WordCount(cluster.bootstrapServers(), protocol, folder.resolve("second"))) {
                await("both instances have tasks")
                        .atMost(PATIENCE)
                        .until(() -> first.activeTaskCount() == 4 && second.activeTaskCount() == 4);
                sendAndCount(lines, counts);
                int coordinator = cluster.groups()
                        .coordinatorPartition(WordCount.APPLICATION)
                        .leader();
                cluster.broker(coordinator).kill();
                sendAndCount(lines, counts);
                cluster.broker(coordinator).restart();
            }
            sendAndCount(lines, counts);
            first.close();

            // An instance without the former state has to restore it from the changelog.
            try (WordCount third = new WordCount(cluster.bootstrapServers(), protocol, folder.resolve("third"))) {
                sendAndCount(lines, counts);
                assertThat(third.activeTaskCount()).isEqualTo(8);
            }
        }
    }

    @Test
    void adminDescribesTheGroupAndItsTopology() throws Exception {
        try (Cluster cluster = cluster();
                Admin admin = cluster.clients().admin();
                WordCount instance = new WordCount(cluster.bootstrapServers(), "streams", folder)) {
            await("the instance runs").atMost(PATIENCE).until(instance::isRunning);
            // The coordinator learns with a later heartbeat that the instance has all of its tasks.
            await("the group is stable")
                    .atMost(PATIENCE)
                    .until(() -> cluster.group(WordCount.APPLICATION)
                            .snapshot()
                            .state()
                            .equals("Stable"));

            StreamsGroupDescription group = admin.describeStreamsGroups(List.of(WordCount.APPLICATION))
                    .all()
                    .get()
                    .get(WordCount.APPLICATION);

            assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
            assertThat(group.members())
                    .singleElement()
                    .satisfies(member -> assertThat(member.assignment().activeTasks())
                            .flatExtracting(tasks -> tasks.partitions())
                            .hasSize(8));
            assertThat(group.subtopologies())
                    .flatExtracting(
                            subtopology -> subtopology.stateChangelogTopics().keySet())
                    .containsExactlyInAnyOrder(
                            "word-count-approved-this-join-store-changelog",
                            "word-count-approved-other-join-store-changelog",
                            "word-count-counts-so-far-changelog");
            assertThat(group.subtopologies())
                    .extracting(StreamsGroupSubtopologyDescription::subtopologyId)
                    .containsExactly("0", "1");
            assertThat(admin.listGroups().all().get())
                    .singleElement()
                    .satisfies(listed -> assertThat(listed.type()).hasToString("Optional[Streams]"));
        }
    }

    @Test
    void applicationFailsWithoutItsSourceTopicAndRunsWhenItExists() throws Exception {
        try (Cluster cluster = Cluster.builder().topic(StreamsCounter.COUNTS).start();
                WordCount instance = new WordCount(cluster.bootstrapServers(), "streams", folder)) {
            await("the application learns that its source topic is missing")
                    .atMost(PATIENCE)
                    .until(() -> instance.faults().stream().anyMatch(MissingSourceTopicException.class::isInstance));
            try (Admin admin = cluster.clients().admin()) {
                StreamsGroupDescription group = admin.describeStreamsGroups(List.of(WordCount.APPLICATION))
                        .all()
                        .get()
                        .get(WordCount.APPLICATION);
                assertThat(group.groupState()).isEqualTo(GroupState.NOT_READY);
                assertThat(group.subtopologies()).hasSize(2);
            }

            cluster.createTopic(WordCount.LINES, topic -> topic.partitions(WordCount.PARTITIONS));
            cluster.createTopic(WordCount.APPROVALS, topic -> topic.partitions(WordCount.PARTITIONS));

            try (ApprovedLines lines = new ApprovedLines(cluster.bootstrapServers())) {
                sendAndCount(lines, new CountsReader(cluster, "read_committed"));
            }
        }
    }

    private static Cluster cluster() {
        return Cluster.builder()
                .brokers(3)
                .topic(WordCount.LINES, topic -> topic.partitions(WordCount.PARTITIONS))
                .topic(WordCount.APPROVALS, topic -> topic.partitions(WordCount.PARTITIONS))
                .topic(StreamsCounter.COUNTS)
                .start();
    }

    private static void sendAndCount(ApprovedLines lines, CountsReader counts) throws Exception {
        lines.send(12);
        await("all words are counted").atMost(PATIENCE).until(() -> lines.areCounted(counts));
        lines.verify(counts);
    }
}
