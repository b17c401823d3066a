package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.PartitionHandle;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.requests.RequestFault;
import io.tidemark.state.TimelineEvent.Kind;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests advancing and skewing clocks: timeouts that are due happen, and correct clients continue. */
@Timeout(120)
class TimeFaultIT extends ThreeBrokers {
    private PartitionHandle partition(String... configs) {
        String topic = cluster.createTopic(settings -> {
            settings.replicas(0, 1, 2, 3);
            for (int i = 0; i < configs.length; i += 2) {
                settings.config(configs[i], configs[i + 1]);
            }
        });
        return cluster.partition(topic, 0);
    }

    private Producer<String, String> producer() {
        return cluster.clients().producer(String.class, String.class);
    }

    private static RecordMetadata send(Producer<String, String> producer, PartitionHandle to) throws Exception {
        return done(send(producer, to.topic()));
    }

    private long read(PartitionHandle from) {
        TopicPartition partition = new TopicPartition(from.topic(), 0);
        try (Consumer<String, String> consumer = cluster.clients().consumer(String.class, String.class)) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            return consumer.poll(SOON).count();
        }
    }

    @Test
    void theSessionOfAMemberEndsAndItJoinsAgain() {
        PartitionHandle orders = partition();
        Consumer<String, String> member = cluster.clients()
                .consumer(String.class, String.class, Map.of("group.id", "dozing", "heartbeat.interval.ms", "100"));
        member.subscribe(List.of(orders.topic()));
        await("an assignment").atMost(SOON).until(() -> {
            member.poll(Duration.ofMillis(50));
            return !member.assignment().isEmpty();
        });
        int generation = member.groupMetadata().generationId();
        try (Chaos chaos = Chaos.on(cluster)) {
            // A heartbeat right after the clock advances would keep the session alive.
            chaos.requests().on(ApiKey.HEARTBEAT).group("dozing").hold().awaitTriggered(SOON);

            cluster.clock().advance(Duration.ofMinutes(1));

            await("the group has no members")
                    .atMost(SOON)
                    .until(() -> cluster.group("dozing").snapshot().members().isEmpty());
        }
        await("a new membership").atMost(SOON).until(() -> {
            member.poll(Duration.ofMillis(50));
            return member.groupMetadata().generationId() > generation
                    && !member.assignment().isEmpty();
        });
        assertThat(cluster.group("dozing").snapshot().members()).hasSize(1);
        member.close();
    }

    /** A consumer that polls in its own thread, as in an application, and records the partitions that it loses. */
    private final class PollingMember implements ConsumerRebalanceListener, AutoCloseable {
        private final Consumer<String, String> consumer;
        private final Thread thread;
        private final List<String> losses = new CopyOnWriteArrayList<>();
        private volatile Set<TopicPartition> assignment = Set.of();
        private volatile int generation;
        private volatile boolean isClosing;

        PollingMember(String group, PartitionHandle orders) {
            consumer = cluster.clients()
                    .consumer(String.class, String.class, Map.of("group.id", group, "enable.auto.commit", "false"));
            consumer.subscribe(List.of(orders.topic()), this);
            thread = new Thread(this::pollAndCommit, "polls-" + group);
            thread.start();
        }

        private void pollAndCommit() {
            try {
                while (!isClosing) {
                    if (!consumer.poll(Duration.ofMillis(20)).isEmpty()) {
                        consumer.commitSync();
                    }
                    // First the generation: the tests read it as soon as there is an assignment.
                    generation = consumer.groupMetadata().generationId();
                    assignment = consumer.assignment();
                }
            } catch (RuntimeException e) {
                losses.add("failed: " + e);
            } finally {
                consumer.close();
            }
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            if (!isClosing) {
                losses.add("revoked " + partitions);
            }
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            losses.add("lost " + partitions);
        }

        @Override
        public void close() throws InterruptedException {
            isClosing = true;
            thread.join();
        }
    }

    @Test
    void aConsumerThatPollsKeepsItsPartitionsOverEveryPush() throws Exception {
        PartitionHandle orders = partition();
        Producer<String, String> producer = producer();
        try (PollingMember member = new PollingMember("busy", orders)) {
            await("an assignment").atMost(SOON).until(() -> !member.assignment.isEmpty());
            int generation = member.generation;

            for (int push = 0; push < 5; push++) {
                cluster.clock().advance(Duration.ofMinutes(push % 2 == 0 ? 1 : 20));
                long sent = send(producer, orders).offset();
                await("the record is read and committed")
                        .atMost(SOON)
                        .until(() ->
                                cluster.group("busy").snapshot().committed().getOrDefault(orders.topic() + "-0", 0L)
                                        > sent);
            }

            assertThat(member.losses).isEmpty();
            assertThat(member.generation).isEqualTo(generation);
        }
    }

    @Test
    void aConsumerThatPollsKeepsItsPartitionsWhileATransactionOfOthersExpires() throws Exception {
        PartitionHandle orders = partition();
        try (PollingMember member = new PollingMember("bystander", orders);
                Chaos chaos = Chaos.on(cluster)) {
            await("an assignment").atMost(SOON).until(() -> !member.assignment.isEmpty());
            int generation = member.generation;
            cluster.transactions().open("others", orders, "left open");

            chaos.transaction("others").expire();

            long sent = send(producer(), orders).offset();
            await("the record is read and committed")
                    .atMost(SOON)
                    .until(() ->
                            cluster.group("bystander").snapshot().committed().getOrDefault(orders.topic() + "-0", 0L)
                                    > sent);
            assertThat(member.losses).isEmpty();
            assertThat(member.generation).isEqualTo(generation);
        }
    }

    @Test
    void aConsumerThatPollsKeepsItsPartitionsWhereItsCoordinatorsClockIsSetWrong() throws Exception {
        PartitionHandle orders = partition();
        try (PollingMember member = new PollingMember("skewed", orders);
                Chaos chaos = Chaos.on(cluster)) {
            await("an assignment").atMost(SOON).until(() -> !member.assignment.isEmpty());
            int generation = member.generation;
            int coordinator = cluster.group("skewed").snapshot().coordinator();

            for (int hours : new int[] {3, -3}) {
                chaos.skew(coordinator, Duration.ofHours(hours));
                // Advancing the clock makes the coordinator check the sessions.
                cluster.clock().advance(Duration.ofMinutes(1));
                assertThat(cluster.group("skewed").snapshot().members()).hasSize(1);
            }

            assertThat(member.losses).isEmpty();
            assertThat(member.generation).isEqualTo(generation);
        }
    }

    @Test
    void aRebalanceWaitsForAMemberThatIsStillToJoinThoughTheClockIsPushedOverItsTimeout() {
        PartitionHandle orders = partition();
        Map<String, String> inGroup = Map.of("group.id", "rebalancing", "heartbeat.interval.ms", "100");
        Consumer<String, String> first = cluster.clients().consumer(String.class, String.class, inGroup);
        List<String> losses = new CopyOnWriteArrayList<>();
        first.subscribe(List.of(orders.topic()), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsLost(Collection<TopicPartition> partitions) {
                losses.add("lost " + partitions);
            }
        });
        await("an assignment").atMost(SOON).until(() -> {
            first.poll(Duration.ofMillis(20));
            return !first.assignment().isEmpty();
        });
        String memberId = first.groupMetadata().memberId();

        try (PollingMember second = new PollingMember("rebalancing", orders)) {
            await("a rebalance waits for the first member")
                    .atMost(SOON)
                    .until(() -> cluster.group("rebalancing").snapshot().state().equals("PreparingRebalance"));
            cluster.clock().advance(Duration.ofMinutes(10));

            await("both members are in one generation").atMost(SOON).until(() -> {
                first.poll(Duration.ofMillis(20));
                return second.generation > 0
                        && first.groupMetadata().generationId() == second.generation
                        && cluster.group("rebalancing").snapshot().state().equals("Stable");
            });
            assertThat(losses).isEmpty();
            assertThat(first.groupMetadata().memberId()).isEqualTo(memberId);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        first.close();
    }

    @Test
    void aMemberWhoseClientIsGoneExpiresWithAPushOverItsSession() {
        PartitionHandle orders = partition();
        // A static member does not leave its group when it is closed.
        Consumer<String, String> gone = cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of("group.id", "deserted", "group.instance.id", "one", "heartbeat.interval.ms", "100"));
        gone.subscribe(List.of(orders.topic()));
        await("an assignment").atMost(SOON).until(() -> {
            gone.poll(Duration.ofMillis(50));
            return !gone.assignment().isEmpty();
        });
        gone.close();
        assertThat(cluster.group("deserted").snapshot().members()).hasSize(1);

        cluster.clock().advance(Duration.ofMinutes(1));

        await("the group is empty")
                .atMost(SOON)
                .until(() -> cluster.group("deserted").snapshot().members().isEmpty());
    }

    /** Running brokers have no time to send heartbeats while the clock advances, so their sessions must not expire. */
    @Test
    void noBrokerThatLivesIsTakenForDead() throws Exception {
        PartitionHandle orders = partition();
        Producer<String, String> producer = producer();
        send(producer, orders);
        long fencedBefore = fencings();

        cluster.clock().advance(Duration.ofMinutes(1));

        assertThat(send(producer, orders).offset()).isEqualTo(1);
        cluster.createTopic(topic -> {});
        assertThat(orders).hasLeader(1).hasLeaderEpoch(0).hasIsr(1, 2, 3);
        assertThat(fencings()).isEqualTo(fencedBefore);
    }

    private long fencings() {
        return cluster.timeline().stream()
                .filter(event -> event.kind() == Kind.BROKER && event.text().startsWith("fenced"))
                .count();
    }

    @Test
    void aFollowerThatLagsFallsOutOfTheIsrAtOnceAndCatchesUp() throws Exception {
        PartitionHandle orders = partition();
        Producer<String, String> producer = producer();
        send(producer, orders);
        try (Chaos chaos = Chaos.on(cluster)) {
            RequestFault stall =
                    chaos.replicationOf(3).partition(orders.topic(), 0).stall();
            var sent = producer.send(new ProducerRecord<>(orders.topic(), 0, "key", "value"));
            stall.awaitTriggered(SOON);

            cluster.clock().advance(Duration.ofSeconds(31));

            assertThat(sent.get(SOON.toSeconds(), TimeUnit.SECONDS).offset()).isEqualTo(1);
            assertThat(orders).eventually().hasIsr(1, 2).hasHighWatermark(2);
            assertThat(orders).hasLogEndOffset(3, 1);
            stall.heal();
            assertThat(orders).eventually().hasIsr(1, 2, 3).hasLogEndOffset(3, 2);
        }
    }

    @Test
    void aSegmentIsOldAndTheNextRecordBeginsAnother() throws Exception {
        PartitionHandle orders = partition("segment.ms", "3600000", "message.timestamp.type", "LogAppendTime");
        Producer<String, String> producer = producer();
        send(producer, orders);
        send(producer, orders);
        assertThat(orders.segments(1)).hasSegments(1);

        cluster.clock().advance(Duration.ofHours(2));
        send(producer, orders);

        assertThat(orders.segments(1)).hasSegments(2);
        assertThat(read(orders)).isPositive();
        send(producer, orders);
        assertThat(orders.segments(1))
                .as("the new segment is not old enough for retention")
                .hasSegments(2);
    }

    @Test
    void whatIsOlderThanTheRetentionIsGoneAndTheRestIsRead() throws Exception {
        PartitionHandle orders = partition("message.timestamp.type", "LogAppendTime");
        Producer<String, String> producer = producer();
        send(producer, orders);
        send(producer, orders);

        cluster.clock().advance(Duration.ofDays(8));

        assertThat(orders).eventually().hasLogStartOffset(2);
        assertThat(send(producer, orders).offset()).isEqualTo(2);
        assertThat(read(orders)).isEqualTo(1);
        assertThat(orders).hasLogStartOffset(2);
    }

    @Test
    void aProducerThatIsSilentIsForgottenAndGoesOnAllTheSame() throws Exception {
        PartitionHandle orders = partition();
        Producer<String, String> producer = producer();
        send(producer, orders);
        assertThat(orders.producers()).hasSize(1);

        cluster.clock().advance(Duration.ofHours(25));

        await("the producer state has expired")
                .atMost(SOON)
                .until(() -> orders.producers().isEmpty());
        assertThat(send(producer, orders).offset()).isEqualTo(1);
        assertThat(orders.producers()).hasSize(1);
    }
}
