package io.tidemark.chaos.internal.replay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.broker.types.TopicPartition;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.OriginalRecords.Sent;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which records of the test's own run the application writes by itself. Each record of a replay stands for at most one of them. The
 * pairs only decide what is input: their content is compared later, and exactly.
 *
 * @param repeated the records of the own run that the replay has written again
 * @param mistaken those that were sent as input, although the application has then written them too
 * @param unknown the records of the replay that the own run lacks
 * @param writers the pairs of a client and a topic that have only the application's records, because that client has sent no input
 */
record Authorship(Set<Sent> repeated, Set<Sent> mistaken, List<Written> unknown, Set<List<String>> writers) {
    static final Authorship NONE = new Authorship(Set.of(), Set.of(), List.of(), Set.of());

    /** Leaves the letters that are in no number, time or UUID. */
    private static final Pattern MAY_BE_GENERATED = Pattern.compile("[^g-zG-Z]+");

    /** A record that the application has written in a replay. */
    record Written(TopicPartition partition, ReplicaRecord record) {}

    /**
     * @param earlier the records before the burst. A relay sends one again that it had not marked as sent
     * @param rest all others, including the input
     */
    static Authorship of(List<Written> written, List<Sent> earlier, List<Sent> rest, List<Sent> input) {
        List<Written> unknown = new ArrayList<>(written);
        List<Sent> open = new ArrayList<>(rest);
        open.removeAll(input);
        Set<Sent> repeated = new HashSet<>(takePairs(unknown, open, Authorship::contentOf));
        Set<Sent> mistaken = takePairs(unknown, new ArrayList<>(input), Authorship::contentOf);
        repeated.addAll(takePairs(unknown, new ArrayList<>(earlier), Authorship::contentOf));
        repeated.addAll(takePairs(unknown, open, Authorship::formOf));
        repeated.addAll(takePairs(unknown, open, any -> List.of()));
        mistaken.addAll(takePairs(new ArrayList<>(unknown), new ArrayList<>(input), Authorship::formOf));
        Set<String> senders = Stream.concat(rest.stream().limit(1), input.stream())
                .map(Sent::clientId)
                .collect(Collectors.toSet());
        return new Authorship(
                repeated,
                mistaken,
                unknown,
                repeated.stream()
                        .filter(sent -> !senders.contains(sent.clientId()))
                        .map(Authorship::writerOf)
                        .collect(Collectors.toSet()));
    }

    /** The number of an application's records can vary, as that of a table of Kafka Streams does. */
    boolean includes(Sent sent) {
        return repeated.contains(sent) || writers.contains(writerOf(sent));
    }

    /**
     * Returns true if records that were mistaken for input may be why a replay differs from the own run. In a topic of which only the last
     * records count, they would go unnoticed.
     */
    boolean explains(Set<Target> differing, Set<Target> compacted) {
        return mistaken.stream()
                .anyMatch(sent ->
                        !differing.isEmpty() || compacted.contains(new Target(Target.Kind.TOPIC, sent.topic())));
    }

    private static List<String> writerOf(Sent sent) {
        return List.of(sent.clientId(), sent.topic());
    }

    /** Pairs each written record with the first of its topic that looks alike, and removes both from their lists. */
    private static Set<Sent> takePairs(
            List<Written> written, List<Sent> own, Function<ReplicaRecord, List<String>> look) {
        Set<Sent> paired = new HashSet<>();
        if (written.isEmpty()) {
            return paired;
        }
        Map<List<Object>, Deque<Sent>> alike = new HashMap<>();
        own.stream()
                .filter(sent -> !sent.isOfFixture())
                .forEach(sent -> alike.computeIfAbsent(
                                List.of(sent.topic(), look.apply(sent.record())), first -> new ArrayDeque<>())
                        .add(sent));
        for (Iterator<Written> each = written.iterator(); each.hasNext(); ) {
            Written one = each.next();
            Deque<Sent> partners = alike.get(List.of(one.partition().topic(), look.apply(one.record())));
            if (partners != null && !partners.isEmpty()) {
                paired.add(partners.removeFirst());
                each.remove();
            }
        }
        own.removeAll(paired);
        return paired;
    }

    static List<String> contentOf(ReplicaRecord record) {
        return List.of(textOf(record.key()), textOf(record.value()));
    }

    private static List<String> formOf(ReplicaRecord record) {
        return contentOf(record).stream()
                .map(text -> MAY_BE_GENERATED.matcher(text).replaceAll(""))
                .toList();
    }

    private static String textOf(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, ISO_8859_1);
    }
}
