package io.tidemark.state;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.support.text.Listing;
import io.tidemark.internal.support.text.RecordText;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The state of a group at one moment, as reported by its coordinator. Immutable.
 *
 * <pre>{@code
 * GroupState billing = cluster.group("billing").snapshot();
 * System.out.println(billing.state() + " " + billing.committed());
 * }</pre>
 *
 * @param groupId the group's id
 * @param coordinator the id of the broker that coordinates the group
 * @param type {@code classic}, {@code consumer}, {@code share} or {@code streams}, as Kafka names it
 * @param epochs the epochs of a group of the newer protocols; null for a classic group
 * @param state the state as Kafka names it, for example {@code Stable}; {@code Empty} for a group that only has
 *     committed offsets
 * @param protocol the name of the chosen assignor; empty if there is none
 * @param members the members of the group
 * @param committed the committed offset of each partition, by partition name as in {@code orders-0}
 */
@ApiStatus.Stable
public record GroupState(
        String groupId,
        int coordinator,
        String type,
        @Nullable Epochs epochs,
        String state,
        String protocol,
        List<Member> members,
        SortedMap<String, Long> committed) {
    /** The type of groups whose members all use {@code group.protocol=classic}. */
    public static final String CLASSIC = "classic";
    /** The type of groups with members that use {@code group.protocol=consumer}. */
    public static final String CONSUMER = "consumer";
    /** The type of the groups of share consumers. */
    public static final String SHARE = "share";

    /** The type of the groups of Kafka Streams with {@code group.protocol=streams}. */
    public static final String STREAMS = "streams";

    private static final int MOST_SHOWN = 20;

    /** The state in which every member has its assignment. */
    public static final String STABLE = "Stable";

    /**
     * The epochs of a consumer group (KIP-848), share group (KIP-932) or streams group (KIP-1071).
     *
     * @param group increases when a subscription or a subscribed topic changes
     * @param assignment the group epoch for which the current target assignment was computed
     */
    public record Epochs(int group, int assignment) {}

    /**
     * A member of a group.
     *
     * @param memberId the id that the coordinator gave it
     * @param clientId the {@code client.id} of the member
     * @param epoch the member epoch in a group of the newer protocols: the epoch of the target assignment that the
     *     member has reached; -1 in a classic group
     * @param assigned the names of the partitions assigned to the member, as in {@code orders-0}; in a streams group the
     *     names of its active tasks, as in {@code 0_1}
     * @param target the partitions that the member will have after the current rebalance
     */
    public record Member(String memberId, String clientId, int epoch, List<String> assigned, List<String> target) {
        public Member {
            assigned = assigned.stream().sorted().toList();
            target = target.stream().sorted().toList();
        }

        /** Returns the partitions that the member still has and must revoke, because another member gets them. */
        public List<String> pendingRevocation() {
            return assigned.stream()
                    .filter(partition -> Collections.binarySearch(target, partition) < 0)
                    .toList();
        }

        /** Returns for example {@code consumer-1 has [orders-0, orders-1] in epoch 3, gets [orders-0]}. */
        @Override
        public String toString() {
            return RecordText.line(clientId) + " has " + shown(assigned) + (epoch < 0 ? "" : " in epoch " + epoch)
                    + (target.equals(assigned) ? "" : ", gets " + shown(target));
        }
    }

    public GroupState {
        members = List.copyOf(members);
        committed = Collections.unmodifiableSortedMap(new TreeMap<>(committed));
    }

    /** Returns the names of all partitions that are assigned to a member, sorted. */
    public List<String> assigned() {
        TreeSet<String> all = new TreeSet<>();
        members.forEach(member -> all.addAll(member.assigned()));
        return List.copyOf(all);
    }

    private static String shown(List<String> partitions) {
        return "[" + Listing.of(partitions, MOST_SHOWN) + "]";
    }

    /** Returns several lines: the group with its first offsets, then each member. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(type + " group " + RecordText.line(groupId) + ": " + state
                + " on broker " + coordinator
                + (epochs == null ? "" : ", epoch " + epochs.group() + ", assignment epoch " + epochs.assignment())
                + (protocol.isEmpty() ? "" : ", assignor " + protocol) + ", members " + members.size() + ", committed {"
                + Listing.of(committed.entrySet(), MOST_SHOWN) + "}");
        members.forEach(member -> text.append("\n  ").append(member));
        return text.toString();
    }
}
