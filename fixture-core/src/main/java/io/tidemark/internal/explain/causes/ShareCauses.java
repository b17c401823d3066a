package io.tidemark.internal.explain.causes;

import io.tidemark.internal.nodes.account.ShareStep;
import io.tidemark.state.ReplicaRecord;
import io.tidemark.state.SharePartitionState;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds records that a share group has skipped, given up, not finished, or got more than once (KIP-932). */
final class ShareCauses {
    private final Facts facts;
    private final Failure failure;
    private final Progress progress;

    /** The state of a share group in one partition, and what its members have done there. */
    private record Share(String groupId, LeaderLog log, SharePartitionState state, List<ShareStep> steps) {
        boolean hasFinished(long offset) {
            return offset < state.startOffset()
                    || state.inFlight(offset)
                            .filter(records -> records.state().isFinal())
                            .isPresent();
        }

        Optional<ShareStep> last(long offset, Predicate<ShareStep.Type> which) {
            return steps.stream()
                    .filter(step -> step.covers(offset) && which.test(step.type()))
                    .reduce((earlier, later) -> later);
        }

        String nameOf(ReplicaRecord record) {
            return Words.of(record) + " at offset " + record.offset() + " of " + log.partition();
        }
    }

    ShareCauses(Facts facts, Failure failure) {
        this.facts = facts;
        this.failure = failure;
        this.progress = new Progress(facts, failure);
    }

    /** Returns the partitions that a member has asked for, of the groups whose steps are all known. */
    private Stream<Share> shares() {
        return new TreeMap<>(failure.shares)
                .entrySet().stream()
                        .filter(group -> facts.clients()
                                .allMatch(client -> client.hasAllShareSteps()
                                        || !client.groupId().equals(group.getKey())))
                        .flatMap(group -> group.getValue().stream()
                                .flatMap(state -> facts.applicationLogs()
                                        .filter(log -> log.state().name().equals(state.partition())
                                                && failure.mayComeFromReadersOf(
                                                        log.state().topic()))
                                        .map(log ->
                                                new Share(group.getKey(), log, state, stepsOf(group.getKey(), log)))))
                        .filter(share -> !share.steps().isEmpty());
    }

    private List<ShareStep> stepsOf(String groupId, LeaderLog log) {
        long deletedMs = facts.deletedMs(log.state().topic());
        return facts.shareSteps()
                .filter(step -> step.groupId().equals(groupId)
                        && step.partition().equals(log.partition())
                        && step.when().timeMs() > deletedMs)
                .toList();
    }

    private List<ReplicaRecord> recordsOf(Share share) {
        return facts.valid(
                share.log().partition(),
                0,
                share.log().state().lastStableOffset().orElse(0));
    }

    /** Finds records that a client had written before the group began at a later offset. */
    Stream<Cause> skipped() {
        return shares().flatMap(share -> {
            ShareStep first = share.steps().getFirst();
            long firstAcquired = share.steps().stream()
                    .filter(step -> step.type() == ShareStep.Type.ACQUIRED)
                    .mapToLong(ShareStep::fromOffset)
                    .min()
                    .orElse(Long.MAX_VALUE);
            // Without members, the state shows where the next one would start.
            boolean isKnown = firstAcquired < Long.MAX_VALUE || failure.connected.contains(first.clientId());
            List<ReplicaRecord> skipped = recordsOf(share).stream()
                    .filter(record -> record.offset()
                            < Math.min(firstAcquired, share.state().startOffset()))
                    .filter(record -> facts.writeOf(first.partition(), record)
                            .filter(write -> isKnown || write.when().isBefore(first.when()))
                            .isPresent())
                    .toList();
            if (skipped.isEmpty()) {
                return Stream.empty();
            }
            ReplicaRecord last = skipped.getLast();
            return Stream.of(Cause.harm(
                            facts.writtenAt(first.partition(), last),
                            "Share group " + share.groupId() + " started at offset " + (last.offset() + 1) + " of "
                                    + first.partition() + ", and skipped " + Words.of(skipped)
                                    + ". By default, a share group starts at the latest offset. Set the group's config share.auto.offset.reset=earliest, or write after cluster.group(...).awaitReading(...)")
                    .at(first.partition().topic(), skipped));
        });
    }

    /** Finds records that a member has rejected, or that the group has archived at its delivery limit. */
    Stream<Cause> givenUp() {
        return ofAcquired((share, record, acquired) -> {
            ShareStep last = share.last(record.offset(), type -> true).orElse(acquired);
            String how;
            if (last.type() == ShareStep.Type.REJECTED) {
                how = Words.client(last.clientId()) + " has rejected it, so it is not delivered again";
            } else if (last.type() != ShareStep.Type.ACCEPTED
                    && acquired.deliveryCount() > 1
                    && share.hasFinished(record.offset())) {
                how = "it has reached the delivery limit after " + acquired.deliveryCount() + " deliveries. "
                        + (last.type() == ShareStep.Type.RELEASED
                                ? Words.client(last.clientId()) + " has released it"
                                : "The lock of " + Words.client(last.clientId())
                                        + " has ended without an acknowledgement")
                        + ". Look at why its processing fails, or raise group.share.delivery.count.limit";
            } else {
                return Optional.empty();
            }
            return Optional.of(new Cause(
                            progress.hasTestPassed(last.partition(), record.offset())
                                    ? Cause.Weight.PASSED
                                    : Cause.Weight.HARM,
                            last.when(),
                            "Share group " + share.groupId() + " has given up " + share.nameOf(record) + ": " + how)
                    .at(last.partition().topic(), List.of(record)));
        });
    }

    /** Finds records that a member has got, and has released or not acknowledged. */
    Stream<Cause> unfinished() {
        return ofAcquired((share, record, acquired) -> share.last(record.offset(), type -> true)
                .filter(last -> (last.type() == ShareStep.Type.ACQUIRED || last.type() == ShareStep.Type.RELEASED)
                        && !share.hasFinished(record.offset()))
                .map(last -> Cause.unusual(
                                facts.account.now(),
                                Words.of(facts.account.client(last.clientId())) + " was sent " + share.nameOf(record)
                                        + " in delivery " + acquired.deliveryCount() + ", and " + stateOf(last))
                        .in(last.partition().topic())));
    }

    private String stateOf(ShareStep last) {
        if (last.type() == ShareStep.Type.RELEASED) {
            return "has released it. Look at why its processing fails";
        }
        return "has not acknowledged it in " + last.when().msUntil(facts.account.now()) + " ms. "
                + (failure.connected.contains(last.clientId())
                        ? "It may be busy, or may have stopped polling. No other member gets the record until its lock ends"
                        : Silence.NO_CONNECTION);
    }

    /** Finds records that the group has got more than once. */
    Stream<Cause> redelivered() {
        return ofAcquired((share, record, acquired) -> Optional.of(acquired)
                .filter(last -> last.deliveryCount() > 1)
                .map(last -> Cause.unusual(
                                last.when(),
                                share.nameOf(record) + " was sent " + last.deliveryCount() + " times to share group "
                                        + share.groupId() + ": "
                                        + share.last(record.offset(), ShareStep.Type.RELEASED::equals)
                                                .map(release -> Words.client(release.clientId()) + " has released it")
                                                .orElse(
                                                        "no member had acknowledged it when its lock ended. Acknowledge sooner, or raise share.record.lock.duration.ms"))
                        .in(last.partition().topic())));
    }

    /** Finds records that wait for a member which has asked for their partition. */
    Stream<Cause> behind() {
        return shares().flatMap(share -> {
            long next = share.steps().stream()
                    .mapToLong(ShareStep::endOffset)
                    .reduce(share.state().startOffset(), Math::max);
            List<ReplicaRecord> waiting = recordsOf(share).stream()
                    .filter(record -> record.offset() >= next)
                    .toList();
            boolean isConnected =
                    share.steps().stream().map(ShareStep::clientId).anyMatch(failure.connected::contains);
            return waiting.isEmpty() || share.state().startOffset() < 0
                    ? Stream.empty()
                    : Stream.of(Cause.unusual(
                                    facts.writtenAt(share.log().partition(), waiting.getFirst()),
                                    "Share group " + share.groupId() + " has not got "
                                            + share.nameOf(waiting.getFirst())
                                            + ". "
                                            + (isConnected
                                                    ? "Its members may be busy with earlier records, or may have stopped polling"
                                                    : "None of its members has a connection"))
                            .in(share.log().state().topic()));
        });
    }

    /** Looks for a cause at one record, given the step in which the group has last acquired it. */
    private interface Search {
        Optional<Cause> at(Share share, ReplicaRecord record, ShareStep acquired);
    }

    /** Examines the newest records of each partition. */
    private Stream<Cause> ofAcquired(Search search) {
        return shares().flatMap(share -> {
            List<ReplicaRecord> records = recordsOf(share);
            return records.stream()
                    .skip(Math.max(0, records.size() - Diagnosis.MOST_EXAMINED))
                    .flatMap(record -> share
                            .last(record.offset(), ShareStep.Type.ACQUIRED::equals)
                            .flatMap(acquired -> search.at(share, record, acquired))
                            .stream());
        });
    }
}
