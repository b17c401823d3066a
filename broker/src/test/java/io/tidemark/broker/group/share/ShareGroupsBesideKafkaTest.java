package io.tidemark.broker.group.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.consumer.ComparedCoordinators;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.Connection;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.ShareGroupHeartbeatResponse;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Sends the same random heartbeats to this coordinator and to Apache Kafka's, and compares responses and records. */
class ShareGroupsBesideKafkaTest {
    private static final int SEEDS = 100;
    private static final int STEPS = 60;
    private static final int MAX_TOPICS = 3;
    private static final String GROUP = "workers";
    private static final Caller CALLER = new Caller("client", "/127.0.0.1", (short) 1, Connection.UNKNOWN);

    @Test
    void answersAndLogsLikeKafka() {
        for (int seed = 0; seed < SEEDS; seed++) {
            new Scenario(seed).run();
        }
    }

    private static final class Scenario {
        private final int seed;
        private final Random random;
        private final ComparedCoordinators both;
        private final Map<String, Integer> epochs = new TreeMap<>();

        Scenario(int seed) {
            this.seed = seed;
            this.random = new Random(seed);
            Map<String, String> configs = Map.of(
                    "group.share.assignment.interval.ms", seed % 2 == 0 ? "0" : "1000",
                    "group.share.max.size", seed % 5 == 0 ? "2" : "200");
            this.both = new ComparedCoordinators(configs, new SimpleAssignor(), random);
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
            } else if (choice == 1) {
                return both.advance();
            }
            return heartbeat();
        }

        private String heartbeat() {
            String memberId = "member-" + random.nextInt(4);
            int epoch = epochs.getOrDefault(memberId, 0);
            ShareGroupHeartbeatRequest request = new ShareGroupHeartbeatRequest()
                    .setGroupId(GROUP)
                    .setMemberId(memberId)
                    .setMemberEpoch(random.nextInt(15) == 0 ? random.nextInt(-1, epoch + 2) : epoch);
            if (request.memberEpoch() == 0 || random.nextInt(10) == 0) {
                request.setSubscribedTopicNames(subscription());
            }
            ShareGroupHeartbeatResponse response =
                    both.ours.apply(both.ours.coordinator.shareHeartbeat(request, CALLER, both.ours.nowMs));
            Map.Entry<ShareGroupHeartbeatResponse, List<String>> expected = both.kafkas.shareHeartbeat(request);
            assertThat(normalized(response))
                    .as("response of seed %d to %s", seed, request)
                    .isEqualTo(normalized(expected.getKey()));
            initialize(request.toString(), expected.getValue());
            epochs.put(
                    memberId, response.errorCode() == ErrorCode.NONE.code() ? Math.max(response.memberEpoch(), 0) : 0);
            return request.toString();
        }

        /** Returns at least one topic, because Kafka checks that before the request reaches its coordinator. */
        private List<String> subscription() {
            List<String> names = new ArrayList<>(List.of("topic-" + random.nextInt(1, 4)));
            for (int i = 1; i <= 3; i++) {
                if (random.nextBoolean() && !names.contains("topic-" + i)) {
                    names.add("topic-" + i);
                }
            }
            return names;
        }

        /** Compares the states that both coordinators request, and creates them. */
        private void initialize(String request, List<String> expected) {
            List<String> states = new ArrayList<>();
            Map<Uuid, Set<Integer>> created = new HashMap<>();
            List<StateInitialization> requested = both.ours.coordinator.takeInitializations();
            for (StateInitialization each : requested) {
                for (StateInitialization.Partition partition : each.partitions()) {
                    states.add(partition.topicId() + "-" + partition.partition() + " from " + partition.startOffset()
                            + " in " + each.stateEpoch());
                    created.computeIfAbsent(partition.topicId(), id -> new HashSet<>())
                            .add(partition.partition());
                }
            }
            states.sort(null);
            assertThat(states).as("states of seed %d after %s", seed, request).isEqualTo(expected);
            for (StateInitialization each : requested) {
                both.ours.apply(
                        both.ours.coordinator.onInitialized(GROUP, each.partitions(), List.of(), both.ours.nowMs));
                both.kafkas.onInitialized(GROUP, created);
            }
        }
    }

    /** Returns the response without its text, and with partitions in order. */
    private static String normalized(ShareGroupHeartbeatResponse response) {
        Map<Uuid, Set<Integer>> assignment = new TreeMap<>();
        ShareGroupHeartbeatResponse.Assignment given = response.assignment();
        if (given != null) {
            given.topicPartitions()
                    .forEach(topic -> assignment.put(topic.topicId(), new TreeSet<>(topic.partitions())));
        }
        return "error " + response.errorCode() + ", epoch " + response.memberEpoch() + ", "
                + (given == null ? "no assignment" : assignment.toString());
    }
}
