package io.tidemark.evidence;

import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes conspicuous facts about a cluster in sentences, the most important first: unavailable partitions,
 * uncommitted records, consumers that are held back. It only names causes that the evidence proves.
 */
final class Findings {
    private static final int MOST_REFUSALS = 5;

    /** A copy of the constant in {@code Clients}, because that class cannot be loaded without kafka-clients. */
    private static final String FIXTURE_CLIENTS = "tidemark-";

    private final Evidence evidence;
    private final List<String> found = new ArrayList<>();

    private Findings(Evidence evidence) {
        this.evidence = evidence;
    }

    static List<String> of(Evidence evidence) {
        Findings findings = new Findings(evidence);
        findings.warnings();
        findings.found.addAll(MissingOutput.of(evidence));
        findings.found.addAll(PartitionFindings.of(evidence));
        findings.refusals();
        findings.groups();
        findings.clients();
        findings.faults();
        return findings.found;
    }

    private void warnings() {
        evidence.events().stream()
                .filter(event -> event.kind() == Kind.WARNING)
                .map(event -> "The " + event.subject() + " " + event.text())
                .distinct()
                .forEach(found::add);
    }

    /** Reports what clients were refused, the newest refusals first. */
    private void refusals() {
        List<String> texts = new ArrayList<>(evidence.events().stream()
                .filter(event -> event.kind() == Kind.REFUSAL)
                .map(TimelineEvent::text)
                .toList());
        Collections.reverse(texts);
        List<String> distinct = texts.stream().distinct().toList();
        distinct.stream().limit(MOST_REFUSALS).map(text -> "Refused: " + text).forEach(found::add);
        if (distinct.size() > MOST_REFUSALS) {
            found.add("Refused before that: " + (distinct.size() - MOST_REFUSALS) + " more, see the events");
        }
    }

    /**
     * Reports that no application has connected, which reveals an application that uses the address of another cluster.
     */
    private void clients() {
        if (evidence.clients().stream().allMatch(client -> client.startsWith(FIXTURE_CLIENTS))) {
            found.add("No client of an application has ever connected to this cluster"
                    + (evidence.clients().isEmpty() ? "" : ", only those that the fixture made for the test")
                    + ". If the test has an application, it does not run or uses another address: check its"
                    + " bootstrap.servers");
        }
    }

    /**
     * Reports which records each group still has to read, and from which offsets it continued after it had no members.
     */
    private void groups() {
        Map<String, Map<String, Long>> committed = new LinkedHashMap<>();
        Map<String, TimelineEvent> empty = new LinkedHashMap<>();
        for (TimelineEvent event : evidence.events()) {
            CommitEvent.of(event).ifPresent(commit -> committed
                    .computeIfAbsent(commit.group(), group -> new TreeMap<>())
                    .put(commit.partition(), commit.offset()));
            if (event.kind() == Kind.GROUP) {
                Map<String, Long> offsets = committed.getOrDefault(event.subject(), Map.of());
                if (event.text().endsWith(" 0 members")) {
                    empty.put(event.subject(), event);
                } else if (empty.containsKey(event.subject()) && !offsets.isEmpty()) {
                    found.add("Group " + event.subject() + " had no member from"
                            + at(Objects.requireNonNull(empty.remove(event.subject())))
                                    .substring(3) + " to"
                            + at(event).substring(3) + "; it continued from its committed offsets: " + shown(offsets));
                }
            }
        }
        evidence.lags().forEach((group, lags) -> {
            String unread = lags.entrySet().stream()
                    .filter(lag -> lag.getValue() > 0)
                    .map(lag -> lag.getValue() + (lag.getValue() == 1 ? " record" : " records") + " of " + lag.getKey()
                            + from(committed.getOrDefault(group, Map.of()).get(lag.getKey())))
                    .collect(Collectors.joining(", "));
            if (!unread.isEmpty()) {
                found.add("Group " + group + " has not read and committed everything: it lacks " + unread);
            }
        });
    }

    private static String from(@Nullable Long offset) {
        return offset == null ? "" : " from offset " + offset;
    }

    private static String shown(Map<String, Long> offsets) {
        return offsets.entrySet().stream()
                .map(entry -> entry.getKey() + " at offset " + entry.getValue())
                .collect(Collectors.joining(", "));
    }

    private void faults() {
        List<TimelineEvent> faults = evidence.events().stream()
                .filter(event -> event.kind() == Kind.FAULT)
                .toList();
        List<TimelineEvent> triggered = evidence.events().stream()
                .filter(event -> event.kind() == Kind.TRIGGERED)
                .toList();
        if (!triggered.isEmpty()) {
            found.add("Triggered faults: " + listed(triggered));
        }
        if (!faults.isEmpty()) {
            found.add("Done to the cluster: " + listed(faults));
        }
    }

    /** Returns a text with the last four events. */
    private String listed(List<TimelineEvent> events) {
        return events.subList(Math.max(0, events.size() - 4), events.size()).stream()
                .map(event -> event.subject() + " " + event.text() + at(event))
                .collect(Collectors.joining("; "));
    }

    private String at(TimelineEvent event) {
        return " at +" + (event.timestampMs() - evidence.startMs()) + " ms";
    }
}
