package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.replay.OriginalRecords.Sent;
import io.tidemark.chaos.internal.replay.loop.ReplayDriver.Pace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Divides the input of a burst into the portions in which a replay sends it. */
record Portions(List<Sent> input) {
    /** Returns two portions. The first ends with a record whose key comes again; if none does, it is the first record. */
    List<List<Sent>> firstAndRest() {
        int last = IntStream.range(0, input.size())
                .filter(index -> input.stream().skip(index + 1L).anyMatch(later -> haveOneKey(input.get(index), later)))
                .findFirst()
                .orElse(0);
        List<Sent> first = input.subList(0, last + 1).stream()
                .filter(sent -> sent.partition().equals(input.get(last).partition()))
                .toList();
        return List.of(first, without(first));
    }

    /** Returns the portions of a later replay. */
    List<List<Sent>> at(Pace pace) {
        if (pace == Pace.BY_PARTITION) {
            List<List<Sent>> portions = byPartition();
            Collections.reverse(portions);
            return portions;
        }
        List<Sent> reserve = reserve();
        return reserve.isEmpty() ? List.of(input) : List.of(without(reserve), reserve);
    }

    private List<Sent> without(List<Sent> some) {
        return input.stream().filter(sent -> !some.contains(sent)).toList();
    }

    private List<List<Sent>> byPartition() {
        return new ArrayList<>(input.stream()
                .collect(Collectors.groupingBy(Sent::partition, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /**
     * Returns the records that a run with a fault sends only after the fault has begun: the last one of each partition that has
     * several. An application that has dropped a record commits past it only when a further one comes.
     *
     * <p>A record stays with an earlier one of its key, whose loss it could cover, and whose order it tests. And two records of one
     * partition stay together, so that a fault can begin in the middle of a poll.
     */
    private List<Sent> reserve() {
        List<List<Sent>> partitions = byPartition();
        List<Sent> reserve = new ArrayList<>();
        boolean hasPair = partitions.stream().anyMatch(records -> records.size() > 2);
        for (List<Sent> records : partitions) {
            Sent last = records.getLast();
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
}
