package io.tidemark.broker.group.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.share.SimpleAssignor;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.IntStream;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.assignor.MemberSubscription;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;
import org.apache.kafka.coordinator.group.api.assignor.SubscriptionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives the same groups to the assignors of this broker and to Apache Kafka's, step by step as members come and go. */
class AssignorsBesideKafkaTest {
    private static final int GROUPS = 300;
    private static final int STEPS = 8;

    @ParameterizedTest
    @ValueSource(strings = {"uniform", "range"})
    void assignsLikeKafkaWhenAllMembersSubscribeToTheSameTopics(String name) {
        compare(name, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"uniform", "range"})
    void assignsLikeKafkaWhenMembersSubscribeToDifferentTopics(String name) {
        compare(name, false);
    }

    /** Kafka reaches the balance that it aims at if no member has partitions yet, so that assignment is the measure. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shareGroupsAreAsBalancedAsNewOnesOfKafka(boolean isUniform) {
        for (int seed = 0; seed < GROUPS; seed++) {
            Scenario scenario = new Scenario(seed, isUniform);
            for (int step = 0; step < STEPS; step++) {
                AssignorInput input = scenario.next();
                SortedMap<String, Assignment> ours = new SimpleAssignor().assign(input);
                scenario.apply(new TreeMap<>());
                assertThat(balance(input, ours))
                        .as("seed %d, step %d, %s", seed, step, input)
                        .isEqualTo(balance(input, kafkas("simple", scenario.input())));
                scenario.apply(ours);
            }
        }
    }

    /** The ids of members are random, and Kafka takes the members in the order of a hash table. */
    @Test
    void kafkaMayLeaveAPartitionOfAShareGroupOneMemberShort() {
        assertThat(sizesOnKafkaAfterOneOfFourHasLeft(0, 0, 1)).containsExactly(2, 1, 1);
        assertThat(sizesOnKafkaAfterOneOfFourHasLeft(1, 0, 0)).containsExactly(1, 1, 1);
    }

    /** Returns the sizes of the assignments of three members, which have each had the given one of two partitions. */
    private static List<Integer> sizesOnKafkaAfterOneOfFourHasLeft(int... partitions) {
        Uuid topicId = new Uuid(0, 1);
        SortedMap<String, AssignorInput.Member> members = new TreeMap<>();
        for (int partition : partitions) {
            members.put(
                    "member-" + members.size(),
                    new AssignorInput.Member(
                            null,
                            null,
                            new TreeSet<>(Set.of(topicId)),
                            Assignment.of(Map.of(topicId, List.of(partition)))));
        }
        AssignorInput input = new AssignorInput(members, new TreeMap<>(Map.of(topicId, 2)), true, MetadataImage.EMPTY);
        return kafkas("simple", input).values().stream()
                .map(assignment -> assignment.of(topicId).size())
                .toList();
    }

    /** Returns the number of members of each partition, and the sorted sizes of the assignments for the topics that are balanced together. */
    private static List<List<Long>> balance(AssignorInput input, SortedMap<String, Assignment> assigned) {
        Collection<Assignment> all = withAllMembers(input, assigned).values();
        List<List<Long>> counts = new ArrayList<>();
        input.partitionCounts().forEach((topicId, count) -> {
            counts.add(IntStream.range(0, count)
                    .mapToObj(partition -> all.stream()
                            .filter(each -> each.contains(topicId, partition))
                            .count())
                    .toList());
            Set<Uuid> together = input.isUniform() ? input.partitionCounts().keySet() : Set.of(topicId);
            counts.add(all.stream()
                    .map(each -> together.stream()
                            .mapToLong(id -> each.of(id).size())
                            .sum())
                    .sorted()
                    .toList());
        });
        return counts;
    }

    private static void compare(String name, boolean isUniform) {
        for (int seed = 0; seed < GROUPS; seed++) {
            Scenario scenario = new Scenario(seed, isUniform);
            for (int step = 0; step < STEPS; step++) {
                AssignorInput input = scenario.next();
                SortedMap<String, Assignment> ours =
                        withAllMembers(input, ours(name).assign(input));
                assertThat(ours)
                        .as("seed %d, step %d, %s", seed, step, input)
                        .isEqualTo(withAllMembers(input, kafkas(name, input)));
                scenario.apply(ours);
            }
        }
    }

    private static PartitionAssignor ours(String name) {
        return name.equals(UniformAssignor.NAME) ? new UniformAssignor() : new RangeAssignor();
    }

    private static SortedMap<String, Assignment> withAllMembers(
            AssignorInput input, SortedMap<String, Assignment> assignments) {
        SortedMap<String, Assignment> all = new TreeMap<>();
        input.members()
                .keySet()
                .forEach(memberId -> all.put(memberId, assignments.getOrDefault(memberId, Assignment.EMPTY)));
        return all;
    }

    private static SortedMap<String, Assignment> kafkas(String name, AssignorInput input) {
        var assignor = switch (name) {
            case UniformAssignor.NAME -> new org.apache.kafka.coordinator.group.assignor.UniformAssignor();
            case "simple" -> new org.apache.kafka.coordinator.group.assignor.SimpleAssignor();
            default -> new org.apache.kafka.coordinator.group.assignor.RangeAssignor();
        };
        SortedMap<String, Assignment> result = new TreeMap<>();
        assignor.assign(new KafkaSpec(input), new KafkaTopics(input)).members().forEach((memberId, assignment) -> {
            SortedMap<Uuid, Collection<Integer>> partitions = new TreeMap<>();
            assignment.partitions().forEach((topicId, ofTopic) -> partitions.put(KafkaIds.ofKafka(topicId), ofTopic));
            result.put(memberId, Assignment.of(partitions));
        });
        return result;
    }

    /** Members that join, leave and change their subscriptions. */
    private static final class Scenario {
        private final RandomGenerator random;
        private final boolean isUniform;
        private final SortedMap<Uuid, Integer> topics = new TreeMap<>();
        private final SortedMap<String, AssignorInput.Member> members = new TreeMap<>();
        private int joined;

        Scenario(int seed, boolean isUniform) {
            this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
            this.isUniform = isUniform;
            int count = random.nextInt(1, 6);
            for (int i = 1; i <= count; i++) {
                // Kafka's hash sets return such small ids in ascending order, as the sorted sets here do.
                topics.put(new Uuid(0, i), random.nextInt(1, 12));
            }
        }

        AssignorInput next() {
            if (random.nextInt(4) == 0) {
                topics.replaceAll((id, count) -> count + random.nextInt(3));
            }
            if (members.size() > 1 && random.nextBoolean()) {
                members.remove(pick(new ArrayList<>(members.keySet())));
            }
            int joining = random.nextInt(members.isEmpty() ? 1 : 0, 4);
            for (int i = 0; i < joining; i++) {
                String instanceId = random.nextInt(4) == 0 ? "instance-" + random.nextInt(1000) + "-" + joined : null;
                String memberId = "member-" + random.nextInt(1000) + "-" + joined++;
                members.put(memberId, new AssignorInput.Member(instanceId, null, subscription(), Assignment.EMPTY));
            }
            if (!isUniform && random.nextInt(3) == 0) {
                members.computeIfPresent(
                        pick(new ArrayList<>(members.keySet())),
                        (id, was) -> new AssignorInput.Member(was.instanceId(), null, subscription(), was.current()));
            }
            return input();
        }

        AssignorInput input() {
            SortedMap<Uuid, Integer> subscribed = new TreeMap<>(topics);
            subscribed
                    .keySet()
                    .removeIf(topic -> members.values().stream()
                            .noneMatch(member -> member.topicIds().contains(topic)));
            return new AssignorInput(members, subscribed, isUniform, MetadataImage.EMPTY);
        }

        void apply(SortedMap<String, Assignment> assignments) {
            members.replaceAll((id, was) -> new AssignorInput.Member(
                    was.instanceId(), null, was.topicIds(), assignments.getOrDefault(id, Assignment.EMPTY)));
        }

        private SortedSet<Uuid> subscription() {
            SortedSet<Uuid> subscription = new TreeSet<>(topics.keySet());
            if (!isUniform) {
                subscription.removeIf(topic -> random.nextBoolean());
            }
            return subscription;
        }

        private String pick(List<String> ids) {
            return ids.get(random.nextInt(ids.size()));
        }
    }

    private record KafkaTopics(AssignorInput input) implements SubscribedTopicDescriber {
        @Override
        public int numPartitions(org.apache.kafka.common.Uuid topicId) {
            return input.partitionCounts().getOrDefault(KafkaIds.ofKafka(topicId), -1);
        }

        @Override
        public Set<String> racksForPartition(org.apache.kafka.common.Uuid topicId, int partition) {
            return Set.of();
        }
    }

    private record KafkaSpec(AssignorInput input) implements GroupSpec {
        @Override
        public Collection<String> memberIds() {
            return input.members().keySet();
        }

        @Override
        public SubscriptionType subscriptionType() {
            return input.isUniform() ? SubscriptionType.HOMOGENEOUS : SubscriptionType.HETEROGENEOUS;
        }

        @Override
        public boolean isPartitionAssigned(org.apache.kafka.common.Uuid topicId, int partitionId) {
            return input.members().values().stream()
                    .anyMatch(member -> member.current().contains(KafkaIds.ofKafka(topicId), partitionId));
        }

        @Override
        public boolean isPartitionAssignable(org.apache.kafka.common.Uuid topicId, int partitionId) {
            return true;
        }

        @Override
        public MemberSubscription memberSubscription(String memberId) {
            AssignorInput.Member member = input.members().get(memberId);
            return new MemberSubscription() {
                @Override
                public Optional<String> rackId() {
                    return Optional.empty();
                }

                @Override
                public Optional<String> instanceId() {
                    return Optional.ofNullable(member.instanceId());
                }

                @Override
                public Set<org.apache.kafka.common.Uuid> subscribedTopicIds() {
                    Set<org.apache.kafka.common.Uuid> ids = new TreeSet<>();
                    member.topicIds().forEach(id -> ids.add(KafkaIds.toKafka(id)));
                    return ids;
                }
            };
        }

        @Override
        public MemberAssignment memberAssignment(String memberId) {
            Map<org.apache.kafka.common.Uuid, Set<Integer>> partitions = new TreeMap<>();
            input.members()
                    .get(memberId)
                    .current()
                    .partitions()
                    .forEach((topicId, ofTopic) -> partitions.put(KafkaIds.toKafka(topicId), ofTopic));
            return () -> Collections.unmodifiableMap(partitions);
        }
    }
}
