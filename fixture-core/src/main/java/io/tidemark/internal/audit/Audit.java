package io.tidemark.internal.audit;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.backend.Capability;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.internal.clients.SendBuffer;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.AccountKeeper;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.observe.quiet.ClientBeans;
import io.tidemark.internal.support.waiting.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Compares what the brokers have answered with the logs, and looks whether the consumers have come back. While it is open, the account
 * keeps up to 64 MiB of writes. Thread-safe.
 *
 * <pre>{@code
 * try (Audit audit = Audit.on(cluster)) {
 *     injectFaults();
 *     audit.result().findings().forEach(System.out::println);
 * }
 * }</pre>
 */
public final class Audit implements AutoCloseable {
    /** Twice the default of {@code auto.commit.interval.ms}, and ten times the longest pause between two retries of a client. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** The default of {@code max.block.ms}, for which a consumer's thread may wait in its producer. */
    private static final Duration FOR_WORK = Duration.ofSeconds(60);

    private final Cluster cluster;
    private final AccountKeeper keeper;
    private final Subjects subjects;
    private final When start;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /**
     * What an audit has found.
     *
     * @param findings one for each type and client, the worst first
     * @param gaps what could not be checked, as sentences
     * @param writes the number of attempts to write that it has compared
     * @param account what it has read
     */
    public record Result(List<AuditFinding> findings, List<String> gaps, int writes, Account account) {}

    private Audit(Cluster cluster) {
        cluster.require(Capability.REQUEST_FAULTS);
        this.cluster = cluster;
        this.subjects = Subjects.of(cluster);
        this.keeper = ClusterAccount.keeperOf(cluster);
        this.start = keeper.now();
        keeper.widen(true);
    }

    public static Audit on(Cluster cluster) {
        return new Audit(cluster);
    }

    public When start() {
        return start;
    }

    /** Audits all that clients have sent so far. It waits up to 10 s for their retries and commits, and for a fetch of each member of a group; up to 60 s for one that has records to work on. */
    public Result result() {
        return result(start, ClusterAccount.now(cluster));
    }

    /**
     * Audits as {@link #result()} does, but only for one disturbance.
     *
     * @param begin an attempt that was refused before is not audited
     * @param end each consumer must have fetched after this moment
     */
    public Result result(When begin, When end) {
        When now = ClusterAccount.now(cluster);
        Predicate<Write> isAudited = write -> start.isBefore(write.when())
                && write.when().isBefore(now)
                && (!write.when().isBefore(begin) || write.error() == null || write.isAcknowledged());
        Wait patience = Wait.upTo(PATIENCE, "the clients of an audit");
        Supplier<ReaderAudit> look = () -> new ReaderAudit(cluster, start, end, subjects::isConsumerOfTest);
        ReaderAudit readers = patience.backingOff(Duration.ofMillis(20)).until(look, ReaderAudit::areAllBack);
        Duration waited = PATIENCE;
        if (readers.mayBeAtWork()) {
            readers = Wait.upTo(FOR_WORK.minus(PATIENCE), "the consumers of an audit")
                    .every(Duration.ofMillis(200))
                    .until(look, again -> !again.mayBeAtWork());
            if (readers.mayBeAtWork()) {
                waited = FOR_WORK;
            } else {
                // It may have committed just now, and polls next.
                readers = patience.backingOff(Duration.ofMillis(20)).until(look, ReaderAudit::areAllBack);
            }
        }
        WriteAudit first =
                patience.every(Duration.ofMillis(200)).until(() -> compare(isAudited, false), WriteAudit::isFinal);
        WriteAudit writes = first.isFinal() ? first : compare(isAudited, true);
        // The wait for the writes may have given a consumer the time to come back.
        readers = readers.areAllBack() ? readers : look.get();
        List<AuditFinding> findings = new ArrayList<>(writes.findings);
        findings.addAll(readers.stuck(waited));
        findings.addAll(ReaderAudit.repeats(writes.account, begin));
        return new Result(
                AuditFinding.joined(findings),
                Stream.concat(writes.gaps.stream(), readers.gaps(waited).stream())
                        .toList(),
                (int) writes.account.writes().stream().filter(isAudited).count(),
                writes.account);
    }

    /** Returns the acknowledged writes that are lost, without waiting for any client. */
    public List<AuditFinding> losses() {
        return compare(Write::isAcknowledged).findings.stream()
                .filter(finding -> finding.type() == AuditFinding.Type.LOST)
                .toList();
    }

    private WriteAudit compare(Predicate<Write> isAudited) {
        return new WriteAudit(ClusterAccount.of(cluster), new FinalLogs(cluster, keeper), start, isAudited);
    }

    /** @param isLast true if the patience is over */
    private WriteAudit compare(Predicate<Write> isAudited, boolean isLast) {
        List<SendBuffer> buffers = ClientBeans.read().buffers();
        return compare(isAudited).withMissingWrites(buffers, isLast, subjects::isConsumerOfTest);
    }

    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            keeper.widen(false);
        }
    }
}
