package io.tidemark.broker.group.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.GroupCoordinator;
import io.tidemark.broker.group.GroupDriver;
import io.tidemark.broker.group.consumer.ComparedCoordinators;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.Connection;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.tidemark.broker.protocol.message.StreamsGroupDescribeResponse.Member;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Endpoint;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.KeyValue;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.TaskOffset;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse.EndpointToPartitions;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatResponse.Status;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Sends the same random heartbeats to this coordinator and to Apache Kafka's, and compares responses and records. */
@Execution(ExecutionMode.CONCURRENT)
class StreamsGroupsBesideKafkaTest {
    private static final int FEW_SEEDS = 20;
    private static final int SEEDS = 300;
    private static final int STEPS = 120;
    private static final int MAX_TOPICS = 2;
    private static final Caller CALLER = new Caller("client", "/127.0.0.1", (short) 1, Connection.UNKNOWN);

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

    /** A stream thread, which remembers what it was told. */
    private static final class StreamThread {
        private final String memberId;
        private final String processId;
        private final @Nullable String instanceId;
        private int epoch;
        private int endpointsEpoch = -1;
        private List<TaskIds> active = new ArrayList<>();
        private List<TaskIds> standby = new ArrayList<>();

        StreamThread(String memberId, String processId, @Nullable String instanceId) {
            this.memberId = memberId;
            this.processId = processId;
            this.instanceId = instanceId;
        }

        void onResponse(StreamsGroupHeartbeatResponse response) {
            if (response.errorCode() != ErrorCode.NONE.code()) {
                epoch = 0;
                active = new ArrayList<>();
                standby = new ArrayList<>();
                return;
            }
            epoch = Math.max(response.memberEpoch(), 0);
            endpointsEpoch = response.endpointInformationEpoch();
            if (response.activeTasks() != null) {
                active = tasks(response.activeTasks());
                standby = tasks(response.standbyTasks());
            }
        }

        private static List<TaskIds> tasks(List<StreamsGroupHeartbeatResponse.TaskIds> lists) {
            return lists.stream()
                    .map(list ->
                            new TaskIds().setSubtopologyId(list.subtopologyId()).setPartitions(list.partitions()))
                    .toList();
        }

        void report(StreamsGroupHeartbeatRequest request) {
            request.setActiveTasks(active).setStandbyTasks(standby).setWarmupTasks(List.of());
        }
    }

    private static final class Scenario {
        private final int seed;
        private final RandomGenerator random;
        private final ComparedCoordinators both;
        private final Topology topology;
        private final Map<Integer, StreamThread> threads = new HashMap<>();
        private int createdTopics;

        Scenario(int seed) {
            this.seed = seed;
            this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
            Map<String, String> configs = Map.of(
                    "group.streams.assignment.interval.ms", seed % 2 == 0 ? "0" : "1000",
                    "group.streams.initial.rebalance.delay.ms", seed % 3 == 0 ? "3000" : "0",
                    "group.streams.num.standby.replicas", seed % 4 == 0 ? "0" : "1",
                    "group.streams.max.size", seed % 5 == 0 ? "3" : "100",
                    "group.streams.rack.aware.assignment.tags", seed % 7 == 0 ? "zone" : "");
            this.both = new ComparedCoordinators(configs, new OurTaskAssignor(), random);
            this.topology = switch (seed % 4) {
                case 0 -> Topologies.count();
                case 1 -> Topologies.countByOtherKey(seed % 8 == 1 ? 0 : 3);
                default -> Topologies.join(seed % 8 < 4 ? 0 : 3);
            };
        }

        void run() {
            if (mayHaveEndpoints()) {
                both.setPartitions("topic-1", new Uuid(0, 1), 3);
                both.setPartitions("topic-2", new Uuid(0, 2), 3);
            }
            for (int step = 0; step < STEPS; step++) {
                both.compareRecords(seed, step, step());
            }
            both.assertHasComparedRecords(seed);
        }

        /**
         * Whether members have endpoints. If topics are missing or do not fit, Kafka 4.4 then fails with an unknown error,
         * so the topics never change.
         */
        private boolean mayHaveEndpoints() {
            return seed % 6 == 0;
        }

        private String step() {
            int choice = random.nextInt(20);
            if (choice == 0 && !mayHaveEndpoints()) {
                return both.changeTopics(MAX_TOPICS);
            } else if (choice == 1 || choice == 2) {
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
            assertThat(withoutOffsets(restored.describeStreamsGroup(GroupDriver.GROUP)))
                    .as("group of seed %d after a replay", seed)
                    .isEqualTo(withoutOffsets(both.ours.coordinator.describeStreamsGroup(GroupDriver.GROUP)));
            return "replay";
        }

        /** What members have restored is not logged. */
        private static DescribedGroup withoutOffsets(DescribedGroup group) {
            group.members().forEach(member -> member.setTaskOffsets(List.of()).setTaskEndOffsets(List.of()));
            return group;
        }

        private String heartbeat() {
            int index = random.nextInt(5);
            StreamThread thread = threads.computeIfAbsent(index, this::newThread);
            StreamsGroupHeartbeatRequest request = request(thread);
            StreamsHeartbeat result =
                    both.ours.apply(both.ours.coordinator.streamsHeartbeat(request, CALLER, both.ours.nowMs));
            Map.Entry<StreamsGroupHeartbeatResponse, List<CreatableTopic>> expected =
                    both.kafkas.streamsHeartbeat(request);
            assertThat(normalized(result.response()))
                    .as("response of seed %d to %s: %s", seed, request, result.response())
                    .isEqualTo(normalized(expected.getKey()));
            assertThat(sorted(result.missingTopics()))
                    .as("missing topics of seed %d after %s", seed, request)
                    .isEqualTo(sorted(expected.getValue()));
            compareDescriptions(request);
            if (random.nextInt(3) == 0) {
                result.missingTopics().forEach(topic -> {
                    createdTopics++;
                    both.setPartitions(topic.name(), new Uuid(1, createdTopics), topic.numPartitions());
                });
            }
            thread.onResponse(result.response());
            if (request.memberEpoch() < 0 || random.nextInt(15) == 0) {
                threads.remove(index);
            }
            return request.toString();
        }

        private void compareDescriptions(StreamsGroupHeartbeatRequest request) {
            DescribedGroup ours = both.ours.coordinator.describeStreamsGroup(GroupDriver.GROUP);
            DescribedGroup kafkas =
                    both.kafkas.describeStreamsGroup(GroupDriver.GROUP).groups().get(0);
            if (kafkas.errorCode() == ErrorCode.NONE.code()) {
                // Kafka determines the partitions of internal topics with the next heartbeat only.
                kafkas.members().sort(Comparator.comparing(Member::memberId));
                assertThat(ours.setTopology(null))
                        .as("group of seed %d after %s", seed, request)
                        .isEqualTo(kafkas.setTopology(null));
            } else {
                assertThat(ours.errorCode()).isEqualTo(kafkas.errorCode());
            }
        }

        private StreamThread newThread(int index) {
            return new StreamThread(
                    "member-" + index + "-" + random.nextInt(1000),
                    "process-" + index / 2,
                    index == 0 ? "instance-" + index : null);
        }

        private StreamsGroupHeartbeatRequest request(StreamThread thread) {
            StreamsGroupHeartbeatRequest request = new StreamsGroupHeartbeatRequest()
                    .setGroupId(GroupDriver.GROUP)
                    .setMemberId(thread.memberId)
                    .setInstanceId(thread.instanceId)
                    .setMemberEpoch(thread.epoch)
                    .setEndpointInformationEpoch(thread.endpointsEpoch);
            if (thread.epoch == 0) {
                return join(thread, request);
            }
            switch (random.nextInt(14)) {
                case 0 -> request.setMemberEpoch(thread.instanceId == null || random.nextBoolean() ? -1 : -2);
                case 1 -> {
                    request.setMemberEpoch(random.nextInt(1, thread.epoch + 2));
                    thread.report(request);
                }
                case 2 ->
                    request.setTaskOffsets(List.of(new TaskOffset()
                            .setSubtopologyId("0")
                            .setPartition(random.nextInt(3))
                            .setOffset(random.nextInt(100))));
                case 3 -> request.setShutdownApplication(random.nextInt(5) == 0);
                case 4 -> {}
                default -> thread.report(request);
            }
            return request;
        }

        private StreamsGroupHeartbeatRequest join(StreamThread thread, StreamsGroupHeartbeatRequest request) {
            int epoch = random.nextInt(30) == 0 ? 1 : 0;
            return request.setRebalanceTimeoutMs(15_000)
                    .setTopology(new Topology().setEpoch(epoch).setSubtopologies(topology.subtopologies()))
                    .setActiveTasks(List.of())
                    .setStandbyTasks(List.of())
                    .setWarmupTasks(List.of())
                    .setProcessId(thread.processId)
                    .setUserEndpoint(
                            mayHaveEndpoints() && random.nextBoolean()
                                    ? new Endpoint().setHost(thread.processId).setPort(8080)
                                    : null)
                    .setClientTags(
                            random.nextBoolean()
                                    ? List.of(new KeyValue().setKey("zone").setValue("a"))
                                    : List.of());
        }
    }

    private static List<String> sorted(Collection<?> values) {
        return values.stream().map(Object::toString).sorted().toList();
    }

    /** Returns the response without its texts, and with partitions in order. */
    private static String normalized(StreamsGroupHeartbeatResponse response) {
        List<Status> statuses = response.status();
        List<EndpointToPartitions> endpoints = response.partitionsByUserEndpoint();
        return "error " + response.errorCode() + ", member " + response.memberId() + ", epoch " + response.memberEpoch()
                + ", intervals " + response.heartbeatIntervalMs() + " and " + response.taskOffsetIntervalMs() + ", lag "
                + response.acceptableRecoveryLag() + ", statuses "
                + (statuses == null
                        ? "none"
                        : statuses.stream().map(Status::statusCode).toList())
                + ", tasks "
                + Stream.of(response.activeTasks(), response.standbyTasks(), response.warmupTasks())
                        .map(tasks ->
                                tasks == null ? "unchanged" : sorted(tasks).toString())
                        .toList()
                + ", endpoints " + response.endpointInformationEpoch() + " "
                + (endpoints == null
                        ? "unchanged"
                        : endpoints.stream()
                                .map(StreamsGroupsBesideKafkaTest::normalized)
                                .sorted()
                                .toList());
    }

    private static String normalized(EndpointToPartitions endpoint) {
        return endpoint.userEndpoint() + " " + sorted(endpoint.activePartitions()) + " "
                + sorted(endpoint.standbyPartitions());
    }
}
