package io.tidemark.broker.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.group.GroupDriver;
import io.tidemark.broker.group.assignment.UniformAssignor;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatRequest.TopicPartitions;
import io.tidemark.broker.protocol.message.ConsumerGroupHeartbeatResponse;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Sends the same random heartbeats to this coordinator and to Apache Kafka's, and compares responses and records. */
@Execution(ExecutionMode.CONCURRENT)
class ConsumerGroupsBesideKafkaTest {
    private static final int FEW_SEEDS = 20;
    private static final int SEEDS = 300;
    private static final int STEPS = 120;
    private static final int MAX_TOPICS = 4;

    @Test
    void answersAndLogsLikeKafka() {
        for (int seed = 0; seed < FEW_SEEDS; seed++) {
            new Scenario(seed).run();
        }
    }

    @Test
    @Tag("slow")
    void answersAndLogsLikeKafkaWithMoreSeeds() {
        for (int seed = FEW_SEEDS; seed < SEEDS; seed++) {
            new Scenario(seed).run();
        }
    }

    /** A client of the consumer protocol, which remembers what it was told. */
    private static final class Client {
        private final String memberId;
        private final @Nullable String instanceId;
        private int epoch;
        private List<TopicPartitions> owned = new ArrayList<>();

        Client(String memberId, @Nullable String instanceId) {
            this.memberId = memberId;
            this.instanceId = instanceId;
        }

        void onResponse(ConsumerGroupHeartbeatResponse response) {
            if (response.errorCode() != ErrorCode.NONE.code()) {
                epoch = 0;
                owned = new ArrayList<>();
                return;
            }
            epoch = Math.max(response.memberEpoch(), 0);
            ConsumerGroupHeartbeatResponse.Assignment assignment = response.assignment();
            if (assignment != null) {
                owned = new ArrayList<>();
                assignment
                        .topicPartitions()
                        .forEach(topic -> owned.add(new TopicPartitions()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions())));
            }
        }
    }

    private static final class Scenario {
        private final int seed;
        private final RandomGenerator random;
        private final ComparedCoordinators both;
        private final Map<Integer, Client> clients = new HashMap<>();
        /**
         * Whether all members subscribe to the same expression. If a member with a new expression joins others, Kafka 4.4
         * may assume for a moment that all subscriptions are equal, and assign partitions in vain.
         */
        private final boolean usesPatterns;

        Scenario(int seed) {
            this.seed = seed;
            this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
            this.usesPatterns = seed % 4 == 2;
            Map<String, String> configs = Map.of(
                    "group.consumer.assignment.interval.ms",
                    seed % 2 == 0 ? "0" : "1000",
                    "group.consumer.max.size",
                    seed % 5 == 0 ? "3" : "100");
            this.both = new ComparedCoordinators(configs, new UniformAssignor(), random);
        }

        void run() {
            both.changeTopics(MAX_TOPICS);
            for (int step = 0; step < STEPS; step++) {
                both.compareRecords(seed, step, step());
            }
            both.assertHasComparedRecords(seed);
        }

        private String step() {
            int choice = random.nextInt(20);
            if (choice == 0) {
                return both.changeTopics(MAX_TOPICS);
            } else if (choice <= 2) {
                return both.advance();
            } else if (choice == 3) {
                return checkReplay();
            }
            return heartbeat();
        }

        /** A coordinator that has replayed the log is in the same state. */
        private String checkReplay() {
            GroupCoordinator restored = both.ours.restored();
            restored.onMetadata(new MetadataDelta(both.image()), both.image());
            assertThat(restored.describeConsumerGroup(GroupDriver.GROUP))
                    .as("group of seed %d after a replay", seed)
                    .isEqualTo(both.ours.coordinator.describeConsumerGroup(GroupDriver.GROUP));
            return "replay";
        }

        private String heartbeat() {
            int index = random.nextInt(5);
            Client client = clients.computeIfAbsent(index, this::newClient);
            ConsumerGroupHeartbeatRequest request = request(client);
            ConsumerGroupHeartbeatResponse response = both.ours.heartbeat(request);
            ConsumerGroupHeartbeatResponse expected =
                    both.kafkas.heartbeat(request, new ConsumerGroupHeartbeatResponse(), (short) 1);
            // Kafka resolves regular expressions outside the heartbeat, and so does this coordinator.
            both.ours.advance(0);
            assertThat(normalized(response))
                    .as("response of seed %d to %s", seed, request)
                    .isEqualTo(normalized(expected));
            client.onResponse(response);
            if (request.memberEpoch() < 0 || random.nextInt(15) == 0) {
                clients.remove(index);
            }
            return request.toString();
        }

        private Client newClient(int index) {
            return new Client("member-" + index + "-" + random.nextInt(1000), index == 0 ? "instance-" + index : null);
        }

        private ConsumerGroupHeartbeatRequest request(Client client) {
            ConsumerGroupHeartbeatRequest request = new ConsumerGroupHeartbeatRequest()
                    .setGroupId(GroupDriver.GROUP)
                    .setMemberId(client.memberId)
                    .setInstanceId(client.instanceId)
                    .setMemberEpoch(client.epoch);
            if (client.epoch == 0) {
                subscribe(request.setRebalanceTimeoutMs(15_000).setTopicPartitions(new ArrayList<>()));
                return request;
            }
            switch (random.nextInt(12)) {
                case 0 -> request.setMemberEpoch(client.instanceId == null || random.nextBoolean() ? -1 : -2);
                case 1 -> subscribe(request);
                case 2 ->
                    request.setMemberEpoch(random.nextInt(1, client.epoch + 2)).setTopicPartitions(client.owned);
                case 3, 4, 5, 6 -> request.setTopicPartitions(client.owned);
                default -> {}
            }
            return request;
        }

        private void subscribe(ConsumerGroupHeartbeatRequest request) {
            List<String> names = new ArrayList<>();
            for (int i = 1; i <= 4; i++) {
                if (random.nextBoolean()) {
                    names.add("topic-" + i);
                }
            }
            if (usesPatterns) {
                request.setSubscribedTopicRegex("topic-.*");
            } else {
                request.setSubscribedTopicNames(names);
            }
            if (random.nextInt(8) == 0) {
                // With votes for two assignors, the order of Kafka's hash maps would decide a tie.
                request.setServerAssignor("range");
            }
        }
    }

    /** Returns the response without its text, and with partitions in order. */
    private static String normalized(ConsumerGroupHeartbeatResponse response) {
        Map<Uuid, Set<Integer>> assignment = new TreeMap<>();
        ConsumerGroupHeartbeatResponse.Assignment given = response.assignment();
        if (given != null) {
            given.topicPartitions()
                    .forEach(topic -> assignment.put(topic.topicId(), new TreeSet<>(topic.partitions())));
        }
        return "error " + response.errorCode() + ", member " + response.memberId() + ", epoch " + response.memberEpoch()
                + ", interval " + response.heartbeatIntervalMs() + ", "
                + (given == null ? "no assignment" : assignment.toString());
    }
}
