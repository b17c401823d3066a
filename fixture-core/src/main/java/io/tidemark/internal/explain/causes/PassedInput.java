package io.tidemark.internal.explain.causes;

import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Commit;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.Milestone;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.state.ReplicaRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commit that has passed the input of an aborted write. An abort does not move a consumer back, so the input is lost unless
 * the application seeks.
 */
record PassedInput(Account account, Write write, When abort) {
    /** Returns nothing if no commit has passed that input, or if the group has fetched it again. */
    Optional<String> sentence() {
        return account.commits().stream()
                .filter(commit -> abort.isBefore(commit.when()) && isOfSameWork(commit) && hasTakenEffect(commit))
                .limit(Diagnosis.MOST_EXAMINED)
                .flatMap(commit -> passedBy(commit)
                        .map(offset -> "Then " + Words.client(commit.clientId()) + " committed offset "
                                + commit.offset() + " of " + commit.partition()
                                + " for group " + commit.groupId() + ", which passes the input from offset " + offset
                                + " on without fetching it again. After an abort, seek back to the committed offsets")
                        .stream())
                .findFirst();
    }

    /** The producer commits for its own input. The commit of a consumer counts if its partition has the key or the value of the write. */
    private boolean isOfSameWork(Commit commit) {
        if (commit.isTransactional()) {
            return commit.clientId().equals(write.clientId());
        }
        List<ReplicaRecord> outputs = write.records();
        return !commit.partition().topic().equals(write.partition().topic())
                && account.writes().stream()
                        .filter(input -> input.partition().equals(commit.partition())
                                && input.when().isBefore(write.when()))
                        .flatMap(input -> input.records().stream())
                        .anyMatch(input -> outputs.stream()
                                .anyMatch(output ->
                                        isSame(input.key(), output.key()) || isSame(input.value(), output.value())));
    }

    private static boolean isSame(byte @Nullable [] one, byte @Nullable [] other) {
        return one != null && Arrays.equals(one, other);
    }

    private boolean hasTakenEffect(Commit commit) {
        return !commit.isTransactional()
                || account.milestones().stream()
                        .filter(step -> step.clientId().equals(commit.clientId())
                                && commit.when().isBefore(step.when()))
                        .findFirst()
                        .filter(end -> end.type() == Milestone.Type.COMMITTED)
                        .isPresent();
    }

    /** Returns the first offset that the group had got and not committed at the write, if the commit is beyond it. */
    private Optional<Long> passedBy(Commit commit) {
        List<Delivery> sent = account.deliveries().stream()
                .filter(each -> each.groupId().equals(commit.groupId())
                        && each.partition().equals(commit.partition()))
                .toList();
        long committed = account.commits().stream()
                .filter(earlier -> earlier.groupId().equals(commit.groupId())
                        && earlier.partition().equals(commit.partition())
                        && earlier.when().isBefore(abort))
                .filter(this::hasTakenEffect)
                .mapToLong(Commit::offset)
                .max()
                .orElse(0);
        return sent.stream()
                .filter(each -> each.when().isBefore(write.when()) && each.endOffset() > committed)
                .map(each -> Math.max(committed, each.fromOffset()))
                .findFirst()
                .filter(offset -> offset < commit.offset()
                        && sent.stream()
                                .noneMatch(again -> write.when().isBefore(again.when()) && again.covers(offset)));
    }
}
