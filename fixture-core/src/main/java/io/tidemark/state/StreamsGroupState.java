package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * The topology of a streams group (KIP-1071) and the tasks of its members, at one moment. A task is named by its
 * subtopology and partition, as in {@code 0_1}. Immutable.
 *
 * <pre>{@code
 * StreamsGroupState counts = cluster.group("word-count").streams();
 * assertThat(counts.standbyTasks()).containsExactly("0_0", "0_1");
 * }</pre>
 *
 * @param topologyEpoch the epoch of the topology
 * @param subtopologies the parts of the topology that are connected by topics only
 * @param members the tasks of each member
 */
@ApiStatus.Stable
public record StreamsGroupState(int topologyEpoch, List<Subtopology> subtopologies, List<MemberTasks> members) {
    public StreamsGroupState {
        subtopologies = List.copyOf(subtopologies);
        members = List.copyOf(members);
    }

    /**
     * A part of the topology.
     *
     * @param id the id, which is the first part of the names of its tasks
     * @param sourceTopics the topics that it reads
     * @param repartitionTopics the internal topics that it reads from other parts
     * @param changelogTopics the internal topics that keep its state
     */
    public record Subtopology(
            String id, List<String> sourceTopics, List<String> repartitionTopics, List<String> changelogTopics) {
        public Subtopology {
            sourceTopics = List.copyOf(sourceTopics);
            repartitionTopics = List.copyOf(repartitionTopics);
            changelogTopics = List.copyOf(changelogTopics);
        }
    }

    /**
     * The tasks of a member.
     *
     * @param clientId the {@code client.id} of the member
     * @param active the tasks that the member processes
     * @param standby the tasks whose state the member keeps ready
     * @param warmup the tasks whose state the member restores in order to take them over
     */
    public record MemberTasks(String clientId, List<String> active, List<String> standby, List<String> warmup) {
        public MemberTasks {
            active = List.copyOf(active);
            standby = List.copyOf(standby);
            warmup = List.copyOf(warmup);
        }
    }

    /** Returns the ids of the subtopologies that read a topic. */
    public List<String> readersOf(String topic) {
        return subtopologies.stream()
                .filter(part -> part.sourceTopics().contains(topic))
                .map(Subtopology::id)
                .toList();
    }

    /** Returns the active tasks of all members, sorted. */
    public List<String> activeTasks() {
        return tasks(MemberTasks::active);
    }

    /** Returns the standby tasks of all members, sorted. A task is listed once for each member that has it. */
    public List<String> standbyTasks() {
        return tasks(MemberTasks::standby);
    }

    private List<String> tasks(Function<MemberTasks, List<String>> tasksOf) {
        return members.stream()
                .map(tasksOf)
                .flatMap(Collection::stream)
                .sorted()
                .toList();
    }
}
