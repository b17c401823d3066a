package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.time.SystemTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** What the instances have got and done, in order. It keeps the newest entries. Thread-safe. */
public final class Journal {
    private static final int MOST_ENTRIES = 50_000;

    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Map<Exchange, Entry> unanswered = new WeakHashMap<>();
    /** The offsets that the open transaction of each instance has. */
    private final Map<Gateway, Map<String, Long>> inTransaction = new WeakHashMap<>();

    private final Map<String, Long> committed = new HashMap<>();
    private final Map<String, Long> delivered = new HashMap<>();
    private boolean hasRedeliveredCommitted;
    private long advances;

    /**
     * The records of one partition in the answer to a fetch.
     *
     * @param lastOfFirstBatch a consumer skips the records of this batch that it has not asked for
     */
    record Delivery(String partition, long firstOffset, long lastOfFirstBatch, long lastOffset) {}

    /** The records of a partition that were delivered and are not committed, from an offset up to an exclusive one. */
    public record Uncommitted(String partition, long firstOffset, long endOffset) {}

    /** One event. A step changes when it is answered. */
    static final class Entry {
        final long nanos = SystemTime.nanos();
        final int instance;
        final Moment.Kind kind;
        final String text;
        /** The steps of a request. The text takes their place if it is not empty. */
        List<Step> steps = List.of();
        /** The trial that a fault belongs to. */
        String trial = "";

        @Nullable
        Delivery delivery;
        /** The offsets that take effect with this step. */
        Map<String, Long> commits = Map.of();
        /** Empty if a step has succeeded. */
        String failure = "";
        /** True for a write or a commit that expects an answer. */
        boolean isChange;

        Entry(int instance, Moment.Kind kind, String text) {
            this.instance = instance;
            this.kind = kind;
            this.text = text;
        }
    }

    private Entry add(int instance, Moment.Kind kind, String text) {
        if (entries.size() == MOST_ENTRIES) {
            entries.removeFirst();
        }
        entries.addLast(new Entry(instance, kind, text));
        return entries.getLast();
    }

    /** Notes that an instance starts or ends. */
    public synchronized void onLife(int instance, String text) {
        add(instance, Moment.Kind.LIFE, text);
    }

    /** @param text the name of the trial, with the short name of its step */
    public synchronized void onFault(int instance, String trial, String text) {
        add(instance, Moment.Kind.FAULT, text).trial = trial;
    }

    synchronized void onDelivery(int instance, Delivery delivery) {
        add(instance, Moment.Kind.DELIVERED, "").delivery = delivery;
        delivered.merge(delivery.partition(), delivery.lastOffset() + 1, Math::max);
        hasRedeliveredCommitted |= delivery.lastOfFirstBatch() < committed.getOrDefault(delivery.partition(), 0L);
    }

    synchronized void onRequest(Exchange exchange, List<Step> steps) {
        Map<String, Long> offsets = Offsets.committedBy(exchange);
        String text = "";
        if (exchange.request() instanceof TxnOffsetCommitRequest) {
            inTransaction
                    .computeIfAbsent(exchange.gateway(), none -> new HashMap<>())
                    .putAll(offsets);
            offsets = Map.of();
        } else if (exchange.request() instanceof EndTxnRequest end) {
            Map<String, Long> open = Objects.requireNonNullElse(inTransaction.remove(exchange.gateway()), Map.of());
            offsets = end.committed() ? open : Map.of();
            text = end.committed() ? "" : "Kafka commit (abort)";
        } else if (exchange.statement().equalsIgnoreCase("ROLLBACK")) {
            text = "ROLLBACK";
        }
        if (!steps.isEmpty() || !text.isEmpty()) {
            Entry entry = add(exchange.gateway().instance(), Moment.Kind.STEP, text);
            entry.steps = steps;
            entry.commits = offsets;
            boolean hasAnswer = !(exchange.request() instanceof ProduceRequest produce && produce.acks() == 0);
            entry.failure = hasAnswer ? "did not get through" : "";
            entry.isChange = hasAnswer && steps.stream().anyMatch(step -> step.role() != Step.Role.QUERY);
            unanswered.put(exchange, entry);
        }
    }

    synchronized void onAnswer(Exchange exchange) {
        Entry entry = unanswered.remove(exchange);
        if (entry != null) {
            entry.failure = Offsets.errorIn(exchange.answer())
                    .map(error -> "got " + error.name())
                    .orElse("");
            if (entry.failure.isEmpty()) {
                entry.commits.forEach((partition, offset) -> {
                    if (offset > committed(partition)) {
                        advances++;
                    }
                });
                committed.putAll(entry.commits);
            }
        }
    }

    /** Returns true if a write or a commit of an instance has no answer yet. */
    public synchronized boolean hasChangeInFlight() {
        return unanswered.values().stream().anyMatch(entry -> entry.isChange);
    }

    public synchronized List<Uncommitted> uncommitted() {
        return delivered.entrySet().stream()
                .map(end -> new Uncommitted(end.getKey(), committed(end.getKey()), end.getValue()))
                .filter(records -> records.firstOffset() < records.endOffset())
                .toList();
    }

    /** Returns true if an instance has got records again that were committed, as one that builds a view from the log does. */
    public synchronized boolean hasRedeliveredCommitted() {
        return hasRedeliveredCommitted;
    }

    /** Returns true if a request gives a transaction an offset past all records that were delivered from its partition. */
    synchronized boolean commitsNextOffset(Exchange exchange) {
        return exchange.request() instanceof TxnOffsetCommitRequest
                && Offsets.committedBy(exchange).entrySet().stream()
                        .anyMatch(
                                offset -> offset.getValue() >= delivered.getOrDefault(offset.getKey(), Long.MAX_VALUE));
    }

    /** Returns how often a committed offset has risen. */
    public synchronized long advances() {
        return advances;
    }

    public synchronized boolean hasCommits() {
        return !committed.isEmpty();
    }

    /** Returns the offset that an instance has committed last; 0 if none has. */
    public synchronized long committed(String partition) {
        return committed.getOrDefault(partition, 0L);
    }

    /** Returns a number that rises when records below these end offsets are first delivered, and when they are committed. */
    public synchronized long progressUpTo(Map<String, Long> endOffsets) {
        return endOffsets.entrySet().stream()
                .mapToLong(end -> Math.min(end.getValue(), delivered.getOrDefault(end.getKey(), 0L))
                        + Math.min(end.getValue(), committed(end.getKey())))
                .sum();
    }

    /** Returns true if the instances have got records up to these end offsets, by partition. */
    public synchronized boolean hasDelivered(Map<String, Long> endOffsets) {
        return endOffsets.entrySet().stream()
                .allMatch(end -> delivered.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    /** Returns what has followed the fault at a step, in a journal with one fault. */
    public synchronized Aftermath aftermathAt(Step step) {
        return Aftermath.of(List.copyOf(entries), step);
    }

    /** Returns how often a step was requested, whatever the answer. */
    public synchronized long requestsOf(Step step) {
        return entries.stream().filter(entry -> entry.steps.contains(step)).count();
    }

    synchronized List<Moment> traceOf(String partition, long offset, String trial, StepNames names) {
        return new RecordTrace(List.copyOf(entries), partition, offset, names).moments(trial);
    }
}
