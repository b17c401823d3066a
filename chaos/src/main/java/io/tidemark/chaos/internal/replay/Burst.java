package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.replay.Authorship.Written;
import io.tidemark.chaos.internal.replay.OriginalRecords.Consumption;
import io.tidemark.chaos.internal.replay.OriginalRecords.Sent;
import io.tidemark.chaos.internal.replay.OriginalRun.Moment;
import io.tidemark.chaos.internal.replay.OriginalRun.Saved;
import io.tidemark.chaos.internal.replay.loop.CannotReplay;
import io.tidemark.chaos.internal.stores.Checkpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The records that a test has sent without waiting for a result between them. The first replay finds them: a record is input if the
 * application reads its topic, and does not write it by itself.
 */
public final class Burst {
    static final int MOST_INPUT = 100;
    private static final int MOST_PORTIONS = 5;

    /** A commit or a write within this time belongs to work that was still under way. A later one may come by a timer. */
    private static final Duration PROMPT = Duration.ofSeconds(1);

    private final Timeline own;
    private final Cut cut;

    /** How many of the records belong to it in any case, because it would not end without the last of them. */
    private final int joined;

    /** The repeats of its input that are not sent. */
    private final Set<Sent> leftOut;

    private final List<Sent> earlier;

    /** All records from the first of the burst on. */
    private final List<Sent> rest;

    private final int portionSize;
    private final List<Sent> input = new ArrayList<>();

    /** How many of the records may be input of this burst, and how many of those have been looked at. */
    private int candidates;

    private int examined;
    private boolean endsInDoubt;
    private boolean isSettled;
    private Set<String> readTopics = Set.of();
    private Authorship authorship = Authorship.NONE;
    private Optional<Checkpoint> storesAfterPendingWork = Optional.empty();
    private List<Sent> pendingRecords = List.of();

    /** Where a burst is taken to end. */
    enum Cut {
        /** Also where the test seems to have waited. */
        AT_PAUSE,

        /** Only where its input was committed. */
        AT_COMMIT,

        /** Also at the first write after the delivery of its input. A test that waits for a row can be quicker than the commit. */
        AT_DELIVERY
    }

    /**
     * What is known of the test's own run.
     *
     * @param ofApplication the records that the application has written by itself in earlier replays
     * @param mistaken those that it has written only after a replay had sent them as input
     * @param differ tells whether two states of the stores differ
     */
    record Timeline(
            List<Sent> records,
            Moment end,
            Set<Sent> ofApplication,
            Set<Sent> mistaken,
            BiPredicate<Checkpoint, Checkpoint> differ) {}

    /** @param from the index of its first record among those of the own run */
    Burst(Timeline own, int from, Cut cut, int joined, Set<Sent> leftOut) {
        this.own = own;
        this.cut = cut;
        this.joined = joined;
        this.leftOut = leftOut;
        this.earlier = own.records().subList(0, from);
        this.rest = own.records().subList(from, own.records().size());
        Sent last = first();
        int ofFirstTopic = 0;
        for (Sent sent : rest) {
            if (candidates >= joined && hasWaited(last, sent.moment())) {
                break;
            }
            if (candidates >= joined && cut != Cut.AT_COMMIT && seemsToHaveWaited(last, sent.moment())) {
                endsInDoubt = true;
                break;
            }
            candidates++;
            if (sent.topic().equals(first().topic()) || candidates == joined) {
                last = sent;
                ofFirstTopic++;
            }
        }
        if (ofFirstTopic > MOST_INPUT) {
            throw new CannotReplay("it sends " + ofFirstTopic + " records at a time, and the limit is " + MOST_INPUT
                    + ". For more input, use ExactlyOnce with inputExample");
        }
        portionSize = (ofFirstTopic + MOST_PORTIONS - 1) / MOST_PORTIONS;
    }

    /** Without a pause, a commit between two records may be chance: the application is as quick as the loop that sends them. */
    private static boolean hasWaited(Sent last, Moment next) {
        return last.consumption().hasAllCommitsBefore(next.pauseNanos());
    }

    private boolean seemsToHaveWaited(Sent last, Moment next) {
        Consumption consumption = last.consumption();
        long pauseNanos = next.pauseNanos();
        boolean commitsLate = pauseNanos - last.nanos() >= OriginalRun.PAUSE.toNanos()
                && consumption.isDeliveredBefore(pauseNanos)
                && !consumption.hasCommitBefore(pauseNanos + PROMPT.toNanos());
        return (commitsLate && !isStillAtWork(last, next))
                || consumption.hasCommitBefore(pauseNanos)
                || (consumption.hasAllCommitsBefore(next.nanos()) && differsFromCommit(last, next));
    }

    /** A cold listener may take seconds for a record. The test cannot have waited for it if its first writes were still to come. */
    private boolean isStillAtWork(Sent last, Moment next) {
        return rest.stream().noneMatch(sent -> sent.nanos() - last.nanos() > 0 && sent.nanos() - next.nanos() < 0)
                && !own.differ().test(last.moment().stores(), next.stores())
                && differsFromCommit(last, next);
    }

    private boolean differsFromCommit(Sent sent, Moment moment) {
        return sent.consumption()
                .atCommit()
                .filter(saved -> own.differ().test(saved.stores(), moment.stores()))
                .isPresent();
    }

    Sent first() {
        return rest.getFirst();
    }

    /** Returns the moment before the first record, with the stores as its consumer has found them. */
    Moment start() {
        Moment before = first().moment();
        return before.atDelivery()
                .filter(any -> first().consumption().deliveryNanos().isPresent())
                .map(before::with)
                .orElse(before);
    }

    List<Sent> input() {
        return List.copyOf(input);
    }

    /** Returns the input records that have the topic, the key and the value of an earlier one. */
    Set<Sent> repeats() {
        Set<List<Object>> seen = new HashSet<>();
        return input.stream()
                .filter(sent -> !seen.add(List.of(sent.topic(), Authorship.contentOf(sent.record()))))
                .collect(Collectors.toSet());
    }

    /** Returns false if it is replayed without its repeats. */
    boolean hasInputOfTest() {
        return leftOut.isEmpty();
    }

    /** Returns for example {@code 2 records to orders}. */
    String describe() {
        return input.size()
                + (input.size() == 1 ? " record to " : " records to ")
                + String.join(" and ", topics())
                + (hasInputOfTest() ? "" : " without repeats");
    }

    /** Returns the input of the test's other bursts, that of the later ones first. */
    List<Sent> otherInput() {
        return Stream.concat(rest.stream(), earlier.stream())
                .filter(sent -> mayBeInput(sent) && !input.contains(sent))
                .toList();
    }

    /** Returns true if the test sends further input after this burst. */
    boolean hasLaterInput() {
        return length() < rest.size();
    }

    Set<String> topics() {
        return input.stream().map(Sent::topic).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Notes what the application has read and written so far in the first replay. */
    void observe(Predicate<String> isRead, List<Written> written) {
        readTopics = own.records().stream().map(Sent::topic).filter(isRead).collect(Collectors.toSet());
        authorship = Authorship.of(written, earlier, rest, input);
    }

    Authorship authorship() {
        return authorship;
    }

    boolean mayBeInput(Sent sent) {
        return readTopics.contains(sent.topic())
                && !own.ofApplication().contains(sent)
                && !own.mistaken().contains(sent)
                && !leftOut.contains(sent)
                && !authorship.includes(sent);
    }

    /** Returns the next records of the first replay, when the application has finished those before them; none at the end. */
    List<Sent> discover() {
        List<Sent> portion = new ArrayList<>();
        if (examined == 0 && !mayBeInput(first())) {
            // A later record needs the state from before it.
            candidates = 0;
        }
        while (hasCandidates()
                && portion.size() < portionSize
                && (portion.isEmpty() || joins(portion.getFirst(), rest.get(examined)))) {
            Sent next = rest.get(examined);
            if (mayBeInput(next)) {
                if (examined >= joined && isReply(next)) {
                    candidates = examined;
                    endsInDoubt = true;
                    break;
                }
                portion.add(next);
                input.add(next);
            }
            examined++;
        }
        return portion;
    }

    /** A record that follows the delivery of another may be the application's answer to it. */
    private static boolean joins(Sent first, Sent next) {
        return first.topic().equals(next.topic())
                && (next.isOfFixture() || !first.consumption().isDeliveredBefore(next.nanos()));
    }

    /** Sent together with the earlier input, a reply would overtake the application's record in the same topic. */
    private boolean isReply(Sent next) {
        return !input.isEmpty()
                && followsDelivery(input.getLast(), next)
                && switch (cut) {
                    case AT_COMMIT -> false;
                    case AT_DELIVERY -> true;
                    case AT_PAUSE ->
                        rest.subList(0, examined).stream()
                                .anyMatch(sent -> sent.topic().equals(next.topic()) && authorship.includes(sent));
                };
    }

    private static boolean followsDelivery(Sent sent, Sent next) {
        return sent.consumption().isDeliveredBefore(next.moment().nanos());
    }

    boolean hasCandidates() {
        return examined < candidates;
    }

    /** Ends the first replay. */
    void settle() {
        isSettled = true;
    }

    /** Returns how many records of the own run come before the next burst. */
    int length() {
        return IntStream.range(candidates, rest.size())
                .filter(index -> mayBeInput(rest.get(index)) && (isSettled || !isWorthAWait(index)))
                .findFirst()
                .orElse(rest.size());
    }

    /** Returns true if the first replay should give the application time to write a record, as a relay with a timer does late. */
    private boolean isWorthAWait(int index) {
        Sent sent = rest.get(index);
        return index > 0
                && !sent.isOfFixture()
                && !topics().contains(sent.topic())
                && (!sent.clientId().equals(first().clientId())
                        || sent.nanos() - rest.get(index - 1).nanos() > PROMPT.toNanos());
    }

    /** Returns true if the application may still have been at work when the next burst began. */
    boolean endsInDoubt() {
        return endsInDoubt && length() < rest.size();
    }

    /** Returns true if {@link Cut#AT_DELIVERY} would make it shorter. */
    boolean canBeDivided() {
        return IntStream.range(1, input.size())
                .anyMatch(index -> followsDelivery(input.get(index - 1), input.get(index)));
    }

    /** Returns true if the application gets earlier records again when it starts, because it had not committed them yet. */
    boolean followsUncommitted(Predicate<String> isRead) {
        return earlier.stream()
                .anyMatch(
                        sent -> isRead.test(sent.topic()) && !sent.consumption().hasAllCommitsBefore(start().nanos()));
    }

    /** Returns the moment before the next burst, or the end of the test. */
    Moment end() {
        Moment end = length() < rest.size() ? rest.get(length()).moment() : own.end();
        return storesAfterPendingWork.map(end::with).orElse(end);
    }

    /** Lets the own run end with what the application still had to do. Without stores, it ends as in the test again. */
    void endWith(Optional<Checkpoint> stores, List<Written> written) {
        storesAfterPendingWork = stores;
        pendingRecords = Authorship.of(written, earlier, rest, input).unknown().stream()
                .map(one -> new Sent(one.partition(), one.record(), own.end().nanos(), own.end(), "", Consumption.NONE))
                .toList();
    }

    /** Returns the stores at the application's last commit, if another burst follows, for which the test may then have written rows. */
    Optional<Checkpoint> storesAtCommit() {
        return length() < rest.size() ? lastCommit().map(Saved::stores) : Optional.empty();
    }

    private Optional<Saved> lastCommit() {
        long endNanos = end().nanos();
        return rest.subList(0, length()).stream()
                .filter(sent -> input.contains(sent) || authorship.includes(sent))
                .flatMap(sent -> sent.consumption().atCommit().stream())
                .filter(saved -> saved.nanos() - endNanos < 0)
                .max(Comparator.comparingLong(saved -> saved.nanos() - endNanos));
    }

    /** Returns true if all of the own run was written before a prompt commit of the input, so that nothing is to come after one. */
    boolean wasOverAtCommit() {
        return lastCommit()
                .filter(commit -> commit.nanos() - first().nanos() < PROMPT.toNanos()
                        && !own.differ().test(commit.stores(), end().stores())
                        && output().stream().allMatch(sent -> sent.nanos() - commit.nanos() < 0))
                .isPresent();
    }

    /** Returns true if the own run has written nothing between the delivery of the input and its commit. */
    boolean wasCommittedWithoutEffect() {
        return lastCommit()
                .filter(commit -> !own.differ().test(start().stores(), commit.stores())
                        && unexplained().stream().allMatch(sent -> sent.nanos() - commit.nanos() > 0))
                .isPresent();
    }

    /** Returns what the application wrote in the own run. That includes what it was late with, and wrote during the next burst. */
    List<Sent> output() {
        Set<Sent> output = new HashSet<>(unexplained());
        recordsOfCalls().forEach(output::remove);
        output.addAll(authorship.repeated());
        return Stream.concat(own.records().stream().filter(output::contains), pendingRecords.stream())
                .toList();
    }

    /** Returns the records that may be output, and that the first replay lacks. One from before any delivery has another cause. */
    List<Sent> unexplained() {
        return rest.subList(0, length()).stream()
                .filter(sent -> !sent.isOfFixture() && !input.contains(sent) && !leftOut.contains(sent))
                .filter(sent -> !own.ofApplication().contains(sent)
                        && !authorship.repeated().contains(sent))
                .filter(sent -> input.stream()
                        .map(Sent::consumption)
                        .anyMatch(one -> one.deliveryNanos().isEmpty() || one.isDeliveredBefore(sent.nanos())))
                .toList();
    }

    /**
     * Returns the records between the last commit and the next burst that the first replay has waited for in vain. Replays must have
     * shown that the application can write their topic, or they might be those of a slow relay.
     */
    List<Sent> recordsOfCalls() {
        if (!isSettled || length() == rest.size()) {
            return List.of();
        }
        Optional<Saved> commit = lastCommit();
        Set<String> written = Stream.concat(own.ofApplication().stream(), authorship.repeated().stream())
                .map(Sent::topic)
                .collect(Collectors.toSet());
        return unexplained().stream()
                .filter(sent -> written.contains(sent.topic())
                        && commit.filter(saved -> sent.nanos() - saved.nanos() > 0)
                                .isPresent())
                .toList();
    }
}
