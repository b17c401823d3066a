package io.tidemark.chaos.replay;

import io.tidemark.chaos.judge.restore.Checkpoint;
import io.tidemark.chaos.replay.OriginalRecords.Sent;
import io.tidemark.chaos.replay.OriginalRun.Moment;
import io.tidemark.chaos.replay.loop.CannotReplay;
import io.tidemark.chaos.replay.loop.ReplayDriver.Pace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The records that a test has sent without waiting for a result between them. The first replay finds them. */
public final class Burst {
    static final int MOST_INPUT = 100;
    private static final int MOST_PORTIONS = 5;

    private final OriginalRecords own;

    /** All records from the first of the burst on. */
    private final List<Sent> rest;

    /** Those that may be input, and have not been tried. */
    private final Deque<Sent> candidates = new ArrayDeque<>();

    private final int candidateCount;
    private final int portionSize;
    private boolean endsInDoubt;
    private final List<Sent> input = new ArrayList<>();

    /** Accepts the topics in which a later record begins the next burst. */
    private Predicate<String> isInputTopic = topic -> topics().contains(topic);

    /**
     * @param from the index of its first record among those of the own run
     * @param endsAtPause false if only a commit of its input ends it
     */
    Burst(OriginalRecords own, int from, boolean endsAtPause) {
        this.own = own;
        this.rest = own.all.subList(from, own.all.size());
        Sent first = rest.get(0);
        Sent last = first;
        for (Sent sent : rest) {
            if (own.wasCommitted(last, sent.moment())) {
                break;
            }
            if (endsAtPause && own.seemsFinished(last, sent.moment())) {
                endsInDoubt = true;
                break;
            }
            candidates.add(sent);
            last = sent.topic().equals(first.topic()) ? sent : last;
        }
        candidateCount = candidates.size();
        long ofFirstTopic = candidates.stream()
                .filter(sent -> sent.topic().equals(first.topic()))
                .count();
        if (ofFirstTopic > MOST_INPUT) {
            throw new CannotReplay("it sends " + ofFirstTopic + " records at a time, and the limit is " + MOST_INPUT
                    + ". For more input, use ExactlyOnce with inputExample");
        }
        portionSize = (int) (ofFirstTopic + MOST_PORTIONS - 1) / MOST_PORTIONS;
    }

    Sent first() {
        return rest.get(0);
    }

    Moment start() {
        return first().moment();
    }

    List<Sent> input() {
        return List.copyOf(input);
    }

    Set<String> topics() {
        return input.stream().map(Sent::topic).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the next records of the first replay, when the application has finished those before them; none at the end.
     *
     * @param isInput accepts the topics that the application reads and has not written
     */
    List<Sent> discover(Predicate<String> isInput) {
        List<Sent> portion = new ArrayList<>();
        while (!candidates.isEmpty()
                && portion.size() < portionSize
                && (portion.isEmpty()
                        || portion.get(0).topic().equals(candidates.getFirst().topic()))) {
            Sent next = candidates.removeFirst();
            if (isInput.test(next.topic())) {
                portion.add(next);
            }
        }
        input.addAll(portion);
        return portion;
    }

    boolean hasCandidates() {
        return !candidates.isEmpty();
    }

    /** Ends the first replay. */
    void settle(Predicate<String> isInput) {
        Set<String> known = topics();
        Set<String> others = rest.stream().map(Sent::topic).filter(isInput).collect(Collectors.toSet());
        isInputTopic = topic -> known.contains(topic) || others.contains(topic);
    }

    /** Returns two portions. The first ends with a record whose key comes again; if none does, it is the first record. */
    Deque<List<Sent>> firstAndRest() {
        int last = IntStream.range(0, input.size())
                .filter(index -> input.stream().skip(index + 1L).anyMatch(later -> haveOneKey(input.get(index), later)))
                .findFirst()
                .orElse(0);
        List<Sent> first = input.subList(0, last + 1).stream()
                .filter(sent -> sent.partition().equals(input.get(last).partition()))
                .toList();
        return new ArrayDeque<>(List.of(
                first, input.stream().filter(sent -> !first.contains(sent)).toList()));
    }

    /** Returns the portions of a later replay. */
    Deque<List<Sent>> portions(Pace pace) {
        Deque<List<Sent>> portions = new ArrayDeque<>();
        if (pace == Pace.BY_PARTITION) {
            input.stream()
                    .collect(Collectors.groupingBy(Sent::partition, LinkedHashMap::new, Collectors.toList()))
                    .values()
                    .forEach(portions::addFirst);
        } else {
            List<Sent> reserve = reserve();
            portions.add(input.stream().filter(sent -> !reserve.contains(sent)).toList());
            if (!reserve.isEmpty()) {
                portions.add(reserve);
            }
        }
        return portions;
    }

    /**
     * Returns the records that a run with a fault sends only after the fault has begun: the last one of each partition that has
     * several. An application that has dropped a record commits past it only when a further one comes.
     *
     * <p>A record stays with an earlier one of its key, whose loss it could cover, and whose order it tests. And two records of one
     * partition stay together, so that a fault can begin in the middle of a poll.
     */
    private List<Sent> reserve() {
        Collection<List<Sent>> partitions = input.stream()
                .collect(Collectors.groupingBy(Sent::partition, LinkedHashMap::new, Collectors.toList()))
                .values();
        List<Sent> reserve = new ArrayList<>();
        boolean hasPair = partitions.stream().anyMatch(records -> records.size() > 2);
        for (List<Sent> records : partitions) {
            Sent last = records.get(records.size() - 1);
            List<Sent> earlier = records.subList(0, records.size() - 1);
            if (earlier.isEmpty()) {
                continue;
            }
            if (hasPair && earlier.stream().noneMatch(sent -> haveOneKey(sent, last))) {
                reserve.add(last);
            }
            hasPair = true;
        }
        return reserve;
    }

    private static boolean haveOneKey(Sent one, Sent other) {
        return one.record().key() != null
                && Arrays.equals(one.record().key(), other.record().key());
    }

    /** Returns how many records of the own run come before the next burst. */
    int length() {
        return IntStream.range(candidateCount, rest.size())
                .filter(index -> isInputTopic.test(rest.get(index).topic()))
                .findFirst()
                .orElse(rest.size());
    }

    /** Returns true if the application may still have been at work when the next burst began. */
    boolean endsInDoubt() {
        return endsInDoubt && length() < rest.size();
    }

    /** Returns the moment before the next burst, or the end of the test. */
    Moment end() {
        return length() < rest.size() ? rest.get(length()).moment() : own.moments.get(own.moments.size() - 1);
    }

    /** Returns the stores at the application's last commit, if another burst follows, for which the test may then have written rows. */
    Optional<Checkpoint> storesAtCommit() {
        return length() < rest.size() ? end().atCommit() : Optional.empty();
    }

    /** Returns what the application wrote in the own run. */
    List<Sent> output() {
        return rest.subList(0, length()).stream()
                .filter(sent -> !sent.isOfFixture() && !input.contains(sent))
                .toList();
    }
}
