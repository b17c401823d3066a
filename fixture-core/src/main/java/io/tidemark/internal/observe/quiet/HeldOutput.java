package io.tidemark.internal.observe.quiet;

import io.tidemark.internal.clients.SendBuffer;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The producers in this JVM that may have held records for a topic at a moment, after a consumer had fetched the test's input. A
 * producer shows only whether it holds any record, and not which.
 */
public record HeldOutput(String topic, When when, Set<String> producers) {
    /** After this time without an acknowledgement, a fault that is in effect is taken to hold a write back. */
    private static final long HELD_BACK_MS = 200;

    /** Leaves out the producers with which the test itself has sent to the topic. */
    public static HeldOutput of(InputReaders readers, String topic) {
        Account account = readers.account();
        Set<String> producers = readers.hasFetched(topic) ? holding(readers) : new TreeSet<>();
        producers.removeIf(id -> !mayWrite(account.client(id), topic) || readers.hasTestSent(id, topic));
        return new HeldOutput(topic, account.now(), producers);
    }

    /** Returns the producers that may still hold these records, and can be expected to deliver them. */
    public Set<String> stillHolding(InputReaders readers, boolean hasFault) {
        Set<String> rest = holding(readers);
        rest.retainAll(producers);
        Account account = readers.account();
        rest.removeIf(id -> {
            List<Write> writes = account.writes().stream()
                    .filter(write -> write.clientId().equals(id))
                    .toList();
            return hasMovedOn(writes) || isRefused(writes) || (hasFault && isHeldBack(writes, account.now()));
        });
        return rest;
    }

    private static Set<String> holding(InputReaders readers) {
        return Stream.concat(readers.local().buffers().stream(), ClientBeans.read().buffers().stream())
                .filter(SendBuffer::holdsRecords)
                .map(SendBuffer::clientId)
                .filter(readers.connected()::contains)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A producer asks for the metadata of a topic before it accepts a record for it. */
    private static boolean mayWrite(ClientProfile client, String topic) {
        return !client.hasKnownTopics() || client.topics().contains(topic);
    }

    /**
     * Returns true if a partition has acknowledged two batches since the moment, and all writes between them have succeeded. The
     * second one has lingered after the records of that moment did. A producer with steady traffic is never empty.
     */
    private boolean hasMovedOn(List<Write> writes) {
        List<Write> later =
                writes.stream().filter(write -> when.isBefore(write.when())).toList();
        List<Write> done = later.stream().takeWhile(Write::isAcknowledged).toList();
        return done.stream().map(Write::partition).distinct().count() < done.size();
    }

    /** Returns true if its last two answers were errors. One error is usual after a change of the leader. */
    private static boolean isRefused(List<Write> writes) {
        List<Write> answered =
                writes.stream().filter(write -> write.error() != null).toList();
        return answered.size() > 1
                && answered.stream().skip(answered.size() - 2L).noneMatch(Write::isAcknowledged);
    }

    private static boolean isHeldBack(List<Write> writes, When now) {
        return writes.stream()
                .reduce((earlier, later) -> later)
                .filter(last -> !last.isAcknowledged() && last.when().msUntil(now) > HELD_BACK_MS)
                .isPresent();
    }
}
