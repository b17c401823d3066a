package io.tidemark.internal.explain.causes;

import io.tidemark.internal.explain.causes.Cause.Weight;
import io.tidemark.internal.observe.timeline.FaultLog;
import io.tidemark.internal.support.html.Html;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.EventDetail;
import io.tidemark.state.EventDetail.Action;
import io.tidemark.state.EventDetail.Finding;
import io.tidemark.state.EventDetail.Mark;
import io.tidemark.state.PartitionState;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes conspicuous facts about a cluster in sentences: first the causes of the failure, then the state of partitions and
 * groups, and last the faults.
 */
public final class Findings {
    private static final int MOST_REFUSALS = 5;
    private static final int MOST_OF_A_KIND = 10;
    private static final int MOST_GUESSES = 3;
    private static final int LAST_FAULTS = 6;
    private static final int LONGEST_FAULT = 280;
    private static final String EARLIER = "Before this test: ";

    private final CollectedEvidence evidence;
    private final TestTimeline timeline;

    /** The events since the last reset. */
    private final List<TimelineEvent> events;

    private final List<String> found = new ArrayList<>();

    /** How many of the first findings may explain the failure. */
    private int explaining;

    /** Null if the findings are not for an assertion of Tidemark. */
    private final @Nullable Links links;

    private Findings(CollectedEvidence evidence, @Nullable Links links) {
        this.evidence = evidence;
        this.timeline = evidence.timeline();
        this.events = timeline.sinceReset();
        this.links = links;
    }

    private boolean isEarlier(TimelineEvent event) {
        return timeline.isEarlier(event);
    }

    private boolean concerns(String topic) {
        return links == null || links.concerns(topic);
    }

    private boolean concernsPartition(String name) {
        return concerns(name.substring(0, Math.max(0, name.lastIndexOf('-'))));
    }

    /** Returns the event that says that the test has not used a partition. */
    static TimelineEvent unused(PartitionState partition, long timeMs) {
        return new TimelineEvent(
                timeMs,
                Kind.CONNECTION,
                FaultLog.TEST,
                "has not used " + partition.name(),
                new EventDetail.Unused(partition.name()));
    }

    private Set<String> unusedPartitions() {
        return events.stream()
                .flatMap(event -> event.detail() instanceof EventDetail.Unused unused
                        ? Stream.of(unused.partition())
                        : Stream.empty())
                .collect(Collectors.toSet());
    }

    /** Selects the partitions whose state may have come about in this test. */
    private Predicate<PartitionState> changedInTest() {
        if (!timeline.hasTestStart() || timeline.hasFaults()) {
            return partition -> true;
        }
        Set<String> changed = events.stream()
                .filter(event -> (event.kind() == Kind.LEADER || event.kind() == Kind.ISR) && !isEarlier(event))
                .map(TimelineEvent::subject)
                .collect(Collectors.toSet());
        return partition -> changed.contains(partition.name());
    }

    /** Returns true if a finding may explain the failure, and does not only say what else has happened. */
    public static boolean hasCause(CollectedEvidence evidence) {
        return withoutFaults(evidence).explaining > 0;
    }

    /** Returns the first finding, if the evidence has a cause that is more than a hint. */
    public static Optional<String> causeOf(CollectedEvidence evidence) {
        boolean hasMoreThanHints = evidence.timeline()
                .of(Kind.WARNING)
                .anyMatch(event -> Stream.of(Weight.HARM, Weight.UNUSUAL, Weight.PASSED)
                        .anyMatch(weight -> weight.detail == event.detail()));
        return hasMoreThanHints ? of(evidence).stream().findFirst() : Optional.empty();
    }

    private static Findings withoutFaults(CollectedEvidence evidence) {
        Findings findings = new Findings(evidence, null);
        findings.warnings("", event -> isMistake(event) && !findings.isEarlier(event));
        findings.explaining = findings.found.size();
        if (evidence.timeline().events().stream().anyMatch(Findings::isAssertion)) {
            evidence.timeline().events().stream().filter(Findings::isFinding).forEach(findings::addKept);
        } else {
            findings.describe(Symptom.of(evidence.failure().text()));
        }
        return findings;
    }

    private void addKept(TimelineEvent finding) {
        found.add(finding.text());
        if (finding.detail() != Finding.CONTEXT && finding.detail() != Finding.EARLIER_ERROR) {
            explaining = found.size();
        }
    }

    public static List<String> of(CollectedEvidence evidence) {
        Findings findings = withoutFaults(evidence);
        findings.found.replaceAll(RecordText::line);
        if (findings.timeline.hasFaults()) {
            findings.faults();
        }
        findings.warnings(EARLIER, event -> isMistake(event) && findings.isEarlier(event));
        findings.earlierFaults();
        findings.warnings("", Gaps::isGap);
        return findings.found.stream().map(CollectedEvidence::shortened).toList();
    }

    /** Returns the findings that depend on the symptom and on the moment, in the form in which a later evidence keeps them. */
    static List<TimelineEvent> asEvents(CollectedEvidence then, Symptom symptom, @Nullable Links links, long timeMs) {
        Findings findings = new Findings(then, links);
        findings.describe(symptom);
        Map<String, TimelineEvent> warnings = new HashMap<>();
        findings.eventsOf(Kind.WARNING).forEach(event -> warnings.put(event.text(), event));
        List<TimelineEvent> kept = new ArrayList<>();
        kept.add(new TimelineEvent(timeMs, Kind.WARNING, "assertion", "fails", Mark.ASSERTION_FAILS));
        for (int i = 0; i < findings.found.size(); i++) {
            String text = findings.found.get(i);
            TimelineEvent cause = warnings.get(text);
            if (cause != null) {
                kept.add(new TimelineEvent(timeMs, Kind.WARNING, cause.subject(), text, cause.detail()));
            } else if (i < findings.explaining) {
                kept.add(new TimelineEvent(timeMs, Kind.WARNING, "remark", text, Finding.OTHER));
            } else {
                kept.add(new TimelineEvent(timeMs, Kind.WARNING, "context", text, Finding.CONTEXT));
            }
        }
        return kept;
    }

    private static boolean isMistake(TimelineEvent event) {
        return !Gaps.isGap(event) && !isFinding(event) && !isAssertion(event);
    }

    private static boolean isAssertion(TimelineEvent event) {
        return event.detail() == Mark.ASSERTION_FAILS;
    }

    private static boolean isFinding(TimelineEvent event) {
        return event.detail() instanceof Finding;
    }

    private void describe(Symptom symptom) {
        boolean isAboutState = evidence.failure().isEmpty() || symptom.isAboutOffsets();
        Predicate<PartitionState> isCurrent = isAboutState ? partition -> true : changedInTest();
        Set<String> unused = unusedPartitions();
        // An impaired partition keeps records from arriving. It neither adds nor changes any.
        boolean mayExplain = isAboutState || symptom.mayBeLack();
        if (symptom.kind() != Symptom.Kind.UNRELATED) {
            explain(
                    symptom,
                    new PartitionFindings(
                            evidence,
                            partition -> mayExplain
                                    && concerns(partition.topic())
                                    && (isCurrent.test(partition) || !unused.contains(partition.name()))));
        }
        int explained = found.size();
        addFirstOf(new PartitionFindings(evidence, isCurrent.and(partition -> concerns(partition.topic())))
                .sentences(
                        /* withHarmful= */ !mayExplain && symptom.kind() != Symptom.Kind.UNRELATED,
                        /* withHarmless= */ true));
        // Healthy applications show these too, so they count only beside faults, or for a failure about offsets.
        boolean showsGroups = evidence.failure().isEmpty() || timeline.hasFaults() || symptom.isAboutOffsets();
        if (showsGroups) {
            emptyGroups();
        }
        // Without the requests of clients, only the lag shows that a group is behind.
        if (showsGroups || events.stream().anyMatch(Gaps::isGap)) {
            lags();
        }
        if (isAboutState && found.size() > explained) {
            explaining = found.size();
        }
        causes(Weight.CONTEXT, symptom).forEach(loss -> found.add(loss.text()));
    }

    private void explain(Symptom symptom, PartitionFindings partitions) {
        int warnings = found.size();
        List<TimelineEvent> likely = likelyCauses(symptom);
        // A refusal and the state of a partition say more than what is only unusual, unless that is linked more closely
        // than a harm.
        int leading = likely.stream().map(TimelineEvent::detail).toList().lastIndexOf(Finding.CAUSE) + 1;
        likely.subList(0, leading).forEach(cause -> found.add(cause.text()));
        boolean isOfValue = symptom.kind() == Symptom.Kind.VALUE;
        refusals("Refused: ", event -> !isOfValue && !isEarlier(event));
        addFirstOf(partitions.sentences(/* withHarmful= */ true, /* withHarmless= */ false));
        likely.subList(leading, likely.size()).forEach(cause -> found.add(cause.text()));
        if (symptom.mayBeLack() && likely.isEmpty()) {
            addFirstOf(MissingOutput.of(evidence, symptom, this::concerns));
        }
        if (found.size() == warnings) {
            causes(Weight.HINT, symptom).forEach(cause -> found.add(cause.text()));
        }
        explaining = found.size();
        refusals("Refused before this test: ", event -> !isOfValue && isEarlier(event));
        causes(Weight.PASSED, symptom).forEach(cause -> found.add(cause.text()));
    }

    /** Returns the causes that are more than hints. For an assertion on a topic, the diagnosis has put the closest first. */
    private List<TimelineEvent> likelyCauses(Symptom symptom) {
        List<TimelineEvent> likely = new ArrayList<>(causes(Weight.HARM, symptom));
        likely.addAll(causes(Weight.UNUSUAL, symptom));
        return symptom.topic().isEmpty()
                ? likely
                : eventsOf(Kind.WARNING).stream().filter(likely::contains).toList();
    }

    /** Returns the first causes of a weight. Of a failure that is only a text, those about a topic that it names are preferred. */
    private List<TimelineEvent> causes(Weight weight, Symptom symptom) {
        FailureTrace failure = evidence.failure();
        List<String> named = evidence.partitions().stream()
                .filter(partition -> symptom.topic().isEmpty()
                        && (failure.names(partition.topic()) || failure.names(partition.name())))
                .map(PartitionState::topic)
                .distinct()
                .toList();
        return eventsOf(Kind.WARNING).stream()
                .filter(event -> event.detail() == weight.detail)
                .sorted(Comparator.comparing(event -> named.stream().noneMatch(event.text()::contains)))
                .limit(weight == Weight.HARM ? MOST_OF_A_KIND : MOST_GUESSES)
                .toList();
    }

    private void addFirstOf(Collection<String> sentences) {
        sentences.stream().limit(MOST_OF_A_KIND).forEach(found::add);
        if (sentences.size() > MOST_OF_A_KIND) {
            found.add("And " + (sentences.size() - MOST_OF_A_KIND) + " more of this kind");
        }
    }

    private List<TimelineEvent> eventsOf(Kind kind) {
        return events.stream().filter(event -> event.kind() == kind).toList();
    }

    private void warnings(String prefix, Predicate<TimelineEvent> which) {
        addFirstOf(eventsOf(Kind.WARNING).stream()
                .filter(which)
                .map(event -> prefix + "The " + event.subject() + " " + event.text())
                .distinct()
                .toList());
    }

    /** Reports what clients were refused, the newest refusals first. */
    private void refusals(String prefix, Predicate<TimelineEvent> which) {
        if (links != null && !links.concernsRefusals()) {
            return;
        }
        List<String> texts = new ArrayList<>(eventsOf(Kind.REFUSAL).stream()
                .filter(which)
                .map(TimelineEvent::text)
                .toList());
        Collections.reverse(texts);
        List<String> distinct = texts.stream().distinct().toList();
        distinct.stream().limit(MOST_REFUSALS).map(text -> prefix + text).forEach(found::add);
        if (distinct.size() > MOST_REFUSALS) {
            found.add("Refused before that: " + (distinct.size() - MOST_REFUSALS) + " more, see the events");
        }
    }

    /** Reports the last time in which each group had committed offsets and no members. */
    private void emptyGroups() {
        Map<String, Map<String, Long>> committed = new HashMap<>();
        Map<String, TimelineEvent> empty = new HashMap<>();
        Map<String, String> sentences = new LinkedHashMap<>();
        for (TimelineEvent event : events) {
            CommitEvent.apply(event, committed);
            String group = event.subject();
            if (event.detail() == Mark.GROUP_EMPTY) {
                empty.putIfAbsent(group, event);
            } else if (event.kind() == Kind.GROUP) {
                TimelineEvent since = empty.remove(group);
                Map<String, Long> offsets = committed.getOrDefault(group, Map.of());
                if (since != null
                        && !isEarlier(event)
                        && offsets.keySet().stream().anyMatch(this::concernsPartition)) {
                    sentences.put(
                            group,
                            "Group " + group + " had no member from " + timeOf(since) + " to " + timeOf(event)
                                    + "; its committed offsets were then: " + shown(offsets));
                }
            }
        }
        addFirstOf(sentences.values());
    }

    /** Reports which records each group still has to read. */
    private void lags() {
        Map<String, Map<String, Long>> committed = CommitEvent.latest(events);
        List<String> sentences = new ArrayList<>();
        evidence.lags().forEach((group, lags) -> {
            String unread = lags.entrySet().stream()
                    .filter(lag -> lag.getValue() > 0 && concernsPartition(lag.getKey()))
                    .map(lag -> Words.count(lag.getValue(), "record") + " of " + lag.getKey()
                            + from(committed.getOrDefault(group, Map.of()).get(lag.getKey())))
                    .collect(Collectors.joining(", "));
            if (!unread.isEmpty()) {
                sentences.add("Group " + group + " has not read and committed everything: it lacks " + unread);
            }
        });
        addFirstOf(sentences);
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
        // A timeline records the healing of each disk, also of those without a fault.
        addLast(
                "Done to the cluster: ",
                eventsOf(Kind.FAULT).stream()
                        .filter(event -> !isEarlier(event) && TestTimeline.actionOf(event) != Action.NO_CHANGE)
                        .toList());
        addLast(
                "Triggered faults: ",
                eventsOf(Kind.TRIGGERED).stream()
                        .filter(event -> !isEarlier(event))
                        .toList());
    }

    /** Reports what was done to the cluster between its last healing and this test, if a partition has not recovered. */
    private void earlierFaults() {
        if (found.isEmpty()
                || new PartitionFindings(evidence, partition -> true)
                        .sentences(/* withHarmful= */ true, /* withHarmless= */ true)
                        .isEmpty()) {
            return;
        }
        List<TimelineEvent> earlier =
                eventsOf(Kind.FAULT).stream().filter(this::isEarlier).toList();
        int healed = earlier.stream().map(TestTimeline::actionOf).toList().lastIndexOf(Action.HEAL);
        addLast("Done to the cluster before this test: ", earlier.subList(healed + 1, earlier.size()));
    }

    /** Adds one finding with a line for each of the last events. */
    private void addLast(String heading, List<TimelineEvent> all) {
        int earlier = Math.max(0, all.size() - LAST_FAULTS);
        if (!all.isEmpty()) {
            found.add(all.stream()
                    .skip(earlier)
                    .map(event -> "\n    " + timeOf(event) + "  "
                            + RecordText.line(Html.shortened(TestTimeline.statementOf(event), LONGEST_FAULT)))
                    .collect(Collectors.joining(
                            "", heading + (earlier == 0 ? "" : "the last " + LAST_FAULTS + " of ") + all.size(), "")));
        }
    }

    private String timeOf(TimelineEvent event) {
        return timeline.timeOf(event.timestampMs());
    }
}
