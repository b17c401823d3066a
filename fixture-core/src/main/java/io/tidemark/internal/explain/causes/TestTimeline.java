package io.tidemark.internal.explain.causes;

import io.tidemark.internal.observe.timeline.FaultLog;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.EventDetail;
import io.tidemark.state.EventDetail.Action;
import io.tidemark.state.EventDetail.Mark;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The events of a cluster, which earlier tests may have used. It tells which events belong to the current test. Immutable. */
public final class TestTimeline {
    private static final Set<Action> HEALS = Set.of(Action.HEAL, Action.HEAL_LINKS, Action.NO_CHANGE);

    private final List<TimelineEvent> events;
    private final Map<Kind, List<TimelineEvent>> byKind;
    private final Map<String, List<TimelineEvent>> bySubject;

    /** {@code Long.MIN_VALUE} if the start is not marked. All events are then the test's. */
    private final long testStartMs;

    public TestTimeline(List<TimelineEvent> events) {
        this.events = List.copyOf(events);
        byKind = events.stream().collect(Collectors.groupingBy(TimelineEvent::kind));
        bySubject = events.stream().collect(Collectors.groupingBy(TimelineEvent::subject));
        testStartMs = of(Kind.CONNECTION)
                .filter(event -> event.detail() == Mark.TEST_BEGINS)
                .mapToLong(TimelineEvent::timestampMs)
                .reduce(Long.MIN_VALUE, (earlier, later) -> later);
    }

    /** Returns the events with one more for the start of the test, unless the cluster has no earlier event. */
    public static List<TimelineEvent> withTestStart(List<TimelineEvent> events, long startMs) {
        List<TimelineEvent> marked = new ArrayList<>(events);
        int earlier = (int) events.stream()
                .takeWhile(event -> event.timestampMs() < startMs)
                .count();
        if (earlier > 0) {
            marked.add(earlier, new TimelineEvent(startMs, Kind.CONNECTION, FaultLog.TEST, "begins", Mark.TEST_BEGINS));
        }
        return marked;
    }

    public List<TimelineEvent> events() {
        return events;
    }

    public Stream<TimelineEvent> of(Kind kind) {
        return byKind.getOrDefault(kind, List.of()).stream();
    }

    /** Returns the events of some kinds that have this subject, in chronological order. */
    public List<TimelineEvent> about(String subject, Kind... kinds) {
        Set<Kind> wanted = Set.of(kinds);
        return bySubject.getOrDefault(subject, List.of()).stream()
                .filter(event -> wanted.contains(event.kind()))
                .toList();
    }

    /** Returns the events after the last reset. Those before it belong to other tests. */
    List<TimelineEvent> sinceReset() {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (actionOf(events.get(i)) == Action.RESET) {
                return events.subList(i + 1, events.size());
            }
        }
        return events;
    }

    boolean hasTestStart() {
        return testStartMs != Long.MIN_VALUE;
    }

    /** Returns true if an event is older than the test. */
    public boolean isEarlier(TimelineEvent event) {
        return event.timestampMs() < testStartMs;
    }

    /** Returns true if this test has done something to the cluster. Each test of a class may end with a heal. */
    public boolean hasFaults() {
        return sinceReset().stream()
                .filter(event -> !isEarlier(event))
                .anyMatch(event -> event.kind() == Kind.TRIGGERED
                        || (event.kind() == Kind.FAULT && !HEALS.contains(actionOf(event))));
    }

    /** Returns the time of the first event in milliseconds since 1970; 0 if there is none. */
    public long startMs() {
        return events.isEmpty() ? 0 : events.getFirst().timestampMs();
    }

    /** Returns a time as the distance from the first event, for example {@code +40 ms}. */
    public String timeOf(long timestampMs) {
        return "+" + (timestampMs - startMs()) + " ms";
    }

    /** Returns an event with its time and its kind. */
    public String line(TimelineEvent event) {
        String text = isSentence(event) ? event.kind() + " " + event.text() : event.toString();
        String shown = CollectedEvidence.shortened(text);
        return timeOf(event.timestampMs()) + "  "
                + (event.kind() == Kind.LOG ? shown.replace("\n", "\n    ") : RecordText.line(shown)) + remarkOn(event);
    }

    /** Returns a remark for a fault, a trigger or a refusal from before the test, and otherwise an empty text. */
    public String remarkOn(TimelineEvent event) {
        boolean isAction = event.kind() == Kind.FAULT || event.kind() == Kind.TRIGGERED || event.kind() == Kind.REFUSAL;
        return isAction && isEarlier(event) ? " (before this test)" : "";
    }

    /** Returns what an event says, with its subject. */
    public static String statementOf(TimelineEvent event) {
        return isSentence(event) ? event.text() : event.subject() + " " + event.text();
    }

    /** The faults of collected evidence are sentences. Evidence that is built from {@code Cluster.timeline()} has short texts. */
    private static boolean isSentence(TimelineEvent event) {
        return (event.detail() instanceof EventDetail.Fault fault && fault.isSentence())
                || (event.detail() instanceof EventDetail.Trigger trigger && trigger.isSentence());
    }

    /** Returns what the test has done at a fault, and {@code OTHER} for all other events. */
    static Action actionOf(TimelineEvent event) {
        return event.detail() instanceof EventDetail.Fault fault ? fault.action() : Action.OTHER;
    }

    /** Returns the broker to which the test has done something; empty for all other events. */
    public static OptionalInt brokerOf(TimelineEvent event) {
        return event.detail() instanceof EventDetail.Fault fault ? fault.brokerId() : OptionalInt.empty();
    }
}
