package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.chaos.internal.engine.result.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Picks from a journal what happened to one record: from its first delivery until the commit after its last one. */
record RecordTrace(List<Journal.Entry> entries, String partition, long offset, StepNames names) {
    private static final int MOST_MOMENTS = 40;

    List<Moment> moments(String trial) {
        int fault = lastIndex(entry -> !trial.isEmpty() && entry.trial.equals(trial));
        int lastDelivery = lastIndex(this::delivers);
        // The record of a source is never delivered, so its trace is that of its trial.
        int first = lastDelivery >= 0 ? indexFrom(0, this::delivers) : beginningOfWork(fault);
        if (first < 0) {
            return List.of();
        }
        int from = Math.max(fault, lastDelivery);
        int nextTrial = indexFrom(from + 1, entry -> entry.kind == Moment.Kind.FAULT && !entry.trial.equals(trial));
        int end = Math.min(nextTrial, indexFrom(from, this::commits) + 1);
        return collapsed(
                entries.subList(Math.min(first, Math.max(0, fault < 0 ? first : fault)), Math.max(end, from + 1)),
                lastDelivery < 0);
    }

    private int beginningOfWork(int fault) {
        int first = fault;
        while (first > 0 && fault - first < 3 && entries.get(first - 1).kind == Moment.Kind.STEP) {
            first--;
        }
        return first;
    }

    /** Equal steps in a row become one, with their number. Steps of instances that do not have the record are left out. */
    private List<Moment> collapsed(List<Journal.Entry> part, boolean showsAll) {
        List<Moment> moments = new ArrayList<>();
        Map<String, Integer> indexOfStep = new HashMap<>();
        Map<Integer, Integer> counts = new HashMap<>();
        Set<Integer> holders = new HashSet<>();
        int deliveries = 0;
        for (Journal.Entry entry : part) {
            Moment.Kind kind = commits(entry)
                    ? Moment.Kind.COMMITTED
                    : entry.failure.isEmpty() ? entry.kind : Moment.Kind.FAILED_STEP;
            String text = textOf(entry) + (entry.failure.isEmpty() ? "" : " " + entry.failure);
            if (delivers(entry)) {
                holders.add(entry.instance);
                text = (deliveries++ == 0 ? "delivered: " : "delivered again: ") + partition + " offset " + offset;
            } else if (entry.kind == Moment.Kind.FAULT) {
                holders.add(entry.instance);
                text = "the fault: " + text;
            } else if (kind == Moment.Kind.COMMITTED) {
                text += ": offset " + entry.commits.get(partition) + " is past the record";
            } else if (entry.kind == Moment.Kind.DELIVERED
                    || (entry.kind == Moment.Kind.STEP && !showsAll && !holders.contains(entry.instance))) {
                continue;
            }
            if (kind != Moment.Kind.STEP && kind != Moment.Kind.FAILED_STEP) {
                indexOfStep.clear();
            }
            int index = indexOfStep.computeIfAbsent(entry.instance + text, first -> moments.size());
            if (counts.merge(index, 1, Integer::sum) == 1) {
                moments.add(new Moment(
                        TimeUnit.NANOSECONDS.toMillis(entry.nanos - part.getFirst().nanos),
                        entry.instance,
                        kind,
                        text));
            }
        }
        return shortened(IntStream.range(0, moments.size())
                .mapToObj(i -> counted(moments.get(i), counts.getOrDefault(i, 1)))
                .toList());
    }

    private String textOf(Journal.Entry entry) {
        return entry.text.isEmpty()
                ? entry.steps.stream().map(names::inInstance).collect(Collectors.joining(", "))
                : entry.text;
    }

    private static Moment counted(Moment one, int count) {
        return count == 1
                ? one
                : new Moment(one.afterMs(), one.instance(), one.kind(), one.text() + ", " + count + " times");
    }

    private static List<Moment> shortened(List<Moment> all) {
        int half = MOST_MOMENTS / 2;
        if (all.size() <= MOST_MOMENTS) {
            return all;
        }
        List<Moment> some = new ArrayList<>(all.subList(0, half));
        Moment next = all.get(half);
        some.add(new Moment(
                next.afterMs(),
                next.instance(),
                Moment.Kind.LIFE,
                (all.size() - MOST_MOMENTS) + " events are left out"));
        some.addAll(all.subList(all.size() - half, all.size()));
        return some;
    }

    private boolean delivers(Journal.Entry entry) {
        Journal.Delivery delivery = entry.delivery;
        return delivery != null
                && delivery.partition().equals(partition)
                && delivery.firstOffset() <= offset
                && offset <= delivery.lastOffset();
    }

    private boolean commits(Journal.Entry entry) {
        return entry.failure.isEmpty() && entry.commits.getOrDefault(partition, -1L) > offset;
    }

    /** Returns the size if no entry matches. */
    private int indexFrom(int from, Predicate<Journal.Entry> matches) {
        return IntStream.range(from, entries.size())
                .filter(i -> matches.test(entries.get(i)))
                .findFirst()
                .orElse(entries.size());
    }

    private int lastIndex(Predicate<Journal.Entry> matches) {
        return IntStream.range(0, entries.size())
                .filter(i -> matches.test(entries.get(i)))
                .max()
                .orElse(-1);
    }
}
