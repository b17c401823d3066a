package io.tidemark.requests;

import io.tidemark.broker.faults.request.FetchAction;
import io.tidemark.broker.faults.request.RequestScope;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.broker.types.InternalTopics;
import io.tidemark.state.PartitionState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Warns of a stall of replication to a broker that follows nothing. It is no error, because a later election or topic can make
 * the broker a follower.
 *
 * <pre>{@code
 * new StallHints(cluster::partitionsNow, faultLog::warn).onStall(2);
 * }</pre>
 *
 * @param warnings gets the subject and the text
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public record StallHints(Supplier<List<PartitionState>> partitions, BiConsumer<String, String> warnings) {
    /** Checks a stall of all partitions. */
    public void onStall(int brokerId) {
        check(Set.of(brokerId), state -> !InternalTopics.contains(state.topic()));
    }

    /** Checks a request fault if it is a stall. */
    public void onDeclared(RequestFault fault) {
        RequestScope scope = fault.spec().scope();
        if (fault.spec().action() instanceof FetchAction.WithholdRecords
                && !scope.senders().isEmpty()) {
            check(
                    scope.senders(),
                    state -> state.topic().equals(scope.topic())
                            && (scope.partition() < 0 || scope.partition() == state.partition()));
        }
    }

    private void check(Set<Integer> stalled, Predicate<PartitionState> isSelected) {
        List<PartitionState> selected =
                partitions.get().stream().filter(isSelected).toList();
        if (selected.isEmpty()
                || selected.stream().anyMatch(state -> state.leader().isEmpty())
                || selected.stream()
                        .anyMatch(state -> state.followers().stream().anyMatch(stalled::contains))) {
            return;
        }
        PartitionState example = selected.get(0);
        List<Integer> followers = example.followers();
        String subject = "stall of replication to broker " + new TreeSet<>(stalled);
        String text = "holds nothing back now, because that broker follows none of the selected partitions. "
                + (followers.isEmpty()
                        ? example.name() + " has no follower: give its topic more replicas"
                        : "The followers of " + example.name() + " are " + followers + ": stall one of them");
        warnings.accept(subject, text);
        LoggerFactory.getLogger(StallHints.class).warn("The {} {}", subject, text);
    }
}
