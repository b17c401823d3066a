package io.tidemark.chaos.history;

import io.tidemark.chaos.history.Anomaly.Kind;
import io.tidemark.chaos.history.History.Poll;
import io.tidemark.chaos.history.History.Position;
import io.tidemark.chaos.history.History.Seen;
import io.tidemark.chaos.history.History.Send;
import io.tidemark.chaos.history.History.SendOutcome;
import io.tidemark.chaos.history.HistoryIndex.Entry;
import io.tidemark.chaos.history.HistoryIndex.Reading;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Checks that the sends of a producer have increasing offsets, and that polls neither go back nor skip records. */
record OrderChecks(HistoryIndex index, AllowedAnomalies allowances, List<Anomaly> anomalies) {
    void check() {
        checkSends();
        checkPolls();
    }

    private void checkSends() {
        record Stream(String process, String partition) {}
        Map<Stream, List<Send>> streams = new HashMap<>();
        for (Send send : index.history().sends()) {
            if (send.outcome() == SendOutcome.OK) {
                streams.computeIfAbsent(
                                new Stream(send.process(), HistoryIndex.partitionOf(send)), none -> new ArrayList<>())
                        .add(send);
            }
        }
        streams.values().stream()
                .sorted(Comparator.comparingLong(sends -> sends.getFirst().step()))
                .forEach(this::checkSends);
    }

    private void checkSends(List<Send> sends) {
        Map<String, Send> highestOfLane = new HashMap<>();
        // Keyed by the step of the acknowledgement, to look up quickly what was acknowledged before a call.
        TreeMap<Long, Send> highestAnswered = new TreeMap<>();
        sends.forEach(send -> highestAnswered.put(send.answerStep(), send));
        Send highest = null;
        for (Map.Entry<Long, Send> answer : highestAnswered.entrySet()) {
            if (highest == null || answer.getValue().offset() > highest.offset()) {
                highest = answer.getValue();
            }
            answer.setValue(highest);
        }
        for (Send send : sends) {
            Send before = highestOfLane.get(send.lane());
            Map.Entry<Long, Send> answered = highestAnswered.lowerEntry(send.step());
            if (answered != null && (before == null || answered.getValue().offset() > before.offset())) {
                before = answered.getValue();
            }
            if (before != null && before.offset() >= send.offset()) {
                boolean isInternal =
                        send.transaction() != History.NO_TRANSACTION && send.transaction() == before.transaction();
                anomalies.add(new Anomaly(
                        isInternal ? Kind.INTERNAL_NONMONOTONIC_SEND : Kind.NONMONOTONIC_SEND,
                        HistoryIndex.partitionOf(send),
                        send.process() + " sent [" + before.value() + "] (event " + before.step() + ", offset "
                                + before.offset() + ") before [" + send.value() + "] (event " + send.step()
                                + ", offset " + send.offset() + ")",
                        null));
            }
            highestOfLane.merge(send.lane(), send, (known, next) -> known.offset() < next.offset() ? next : known);
        }
    }

    /** The last record that a consumer polled from a partition. */
    private record Last(long offset, long step, long transaction) {}

    private void checkPolls() {
        Map<Reading, Last> lasts = new HashMap<>();
        for (Object move : index.moves()) {
            if (move instanceof Position position) {
                lasts.remove(new Reading(position.lane(), position.partition()));
            } else if (move instanceof Poll poll) {
                long transaction = index.transactionAt(poll);
                for (Seen seen : poll.seen()) {
                    Reading reading = new Reading(poll.lane(), seen.partition());
                    Last last = lasts.get(reading);
                    if (last != null && seen.offset() != last.offset() + 1) {
                        checkGoesOn(poll, seen, last, transaction);
                    }
                    lasts.put(reading, new Last(seen.offset(), poll.step(), transaction));
                }
            }
        }
    }

    private void checkGoesOn(Poll poll, Seen seen, Last last, long transaction) {
        boolean isInternal = last.step() == poll.step()
                || (transaction != History.NO_TRANSACTION && transaction == last.transaction());
        String went = poll.lane() + " went from offset " + last.offset() + " (event " + last.step() + ") to "
                + seen.offset() + " (event " + poll.step() + ")";
        if (seen.offset() <= last.offset()) {
            anomalies.add(new Anomaly(
                    isInternal ? Kind.INTERNAL_NONMONOTONIC_POLL : Kind.NONMONOTONIC_POLL,
                    seen.partition(),
                    went + " with no rebalance and no seek in between",
                    null));
            return;
        }
        List<String> skipped = skipped(poll, seen.partition(), last.offset(), seen.offset());
        if (!skipped.isEmpty()) {
            anomalies.add(new Anomaly(
                    isInternal ? Kind.INTERNAL_POLL_SKIP : Kind.POLL_SKIP,
                    seen.partition(),
                    went + " and skipped " + skipped,
                    null));
        }
    }

    private List<String> skipped(Poll poll, String partition, long afterOffset, long beforeOffset) {
        NavigableMap<Long, List<Entry>> log = index.logs().get(partition);
        List<String> skipped = new ArrayList<>();
        if (log == null) {
            return skipped;
        }
        log.subMap(afterOffset, false, beforeOffset, false).forEach((offset, entries) -> {
            for (Entry entry : entries) {
                boolean isCompacted =
                        allowances.compacted().contains(partition) && index.hasNewer(partition, offset, entry.key());
                if (!isCompacted && isFor(poll, entry)) {
                    skipped.add("[" + entry.value() + "] at " + offset);
                }
            }
        });
        return skipped;
    }

    private boolean isFor(Poll poll, Entry entry) {
        return !poll.committedOnly()
                || !index.seenCommitted(entry.value()).isEmpty()
                || index.traceOf(entry.value()).isWritten();
    }
}
