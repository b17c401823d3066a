package io.tidemark.internal.explain.causes;

import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An offset commit of a consumer group, parsed from the timeline.
 *
 * @param event the event that it was parsed from
 * @param group the id of the group
 * @param partition the partition's name, for example {@code orders-0}
 * @param offset the committed offset
 */
public record CommitEvent(TimelineEvent event, String group, String partition, long offset) {
    private static final Pattern TEXT = Pattern.compile("committed (\\d+) of (.+)");
    private static final Pattern REMOVAL = Pattern.compile("(?:no longer has an offset|committed -\\d+) of (.+)");

    public static List<CommitEvent> in(List<TimelineEvent> events) {
        return events.stream().flatMap(event -> of(event).stream()).toList();
    }

    /** Returns the committed offsets after these events, by group id and then by partition name. */
    public static Map<String, Map<String, Long>> latest(List<TimelineEvent> events) {
        Map<String, Map<String, Long>> latest = new TreeMap<>();
        events.forEach(event -> apply(event, latest));
        return latest;
    }

    /** Updates the committed offsets, if the event changes them. */
    static void apply(TimelineEvent event, Map<String, Map<String, Long>> committed) {
        if (event.kind() == Kind.OFFSET) {
            Map<String, Long> offsets = committed.computeIfAbsent(event.subject(), group -> new TreeMap<>());
            of(event).ifPresent(commit -> offsets.put(commit.partition(), commit.offset()));
            Matcher removal = REMOVAL.matcher(event.text());
            if (removal.matches()) {
                offsets.remove(removal.group(1));
            }
        }
    }

    static Optional<CommitEvent> of(TimelineEvent event) {
        Matcher text = TEXT.matcher(event.text());
        return event.kind() == Kind.OFFSET && text.matches()
                ? Optional.of(new CommitEvent(event, event.subject(), text.group(2), Long.parseLong(text.group(1))))
                : Optional.empty();
    }
}
