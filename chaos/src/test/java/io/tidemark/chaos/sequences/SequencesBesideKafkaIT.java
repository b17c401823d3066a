package io.tidemark.chaos.sequences;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares sequences about replication on both backends, and writes Kafka's states to {@code target/sequences}. The system properties begin with
 * {@code io.tidemark.sequences.}: {@code from} is the first seed, {@code seeds} their number and {@code steps} the length of each
 * sequence. {@code file} plays the steps of a file instead. {@code shrink.seconds} limits the time for shrinking a difference.
 */
@Tag("long")
class SequencesBesideKafkaIT {
    static final String PREFIX = "io.tidemark.sequences.";
    static final Path OUTPUT = Path.of("target", "sequences");

    @Test
    void statesAreThoseOfApacheKafka() throws IOException {
        String file = System.getProperty(PREFIX + "file");
        if (file != null) {
            Trace stored = Outcomes.read(Path.of(file)).first();
            if (!stored.isOfCoordinators()) {
                compare(Path.of(file).getFileName().toString(), stored.steps());
            }
            return;
        }
        long from = Long.getLong(PREFIX + "from", 1);
        for (long seed = from; seed < from + Long.getLong(PREFIX + "seeds", 1); seed++) {
            compare("seed-" + seed + ".txt", Sequences.generate(seed, Integer.getInteger(PREFIX + "steps", 40)));
        }
    }

    private static void compare(String name, List<Step> steps) throws IOException {
        Trace kafka = Player.onKafka(steps);
        new Outcomes(List.of(kafka)).write(OUTPUT.resolve(name));
        List<Trace.Difference> seen = kafka.unlistedDifferencesOf(Player.onTidemark(kafka));
        System.out.println(name + ": "
                + new TreeMap<>(steps.stream().collect(Collectors.groupingBy(Step::kind, Collectors.counting()))));
        seen.forEach(difference -> System.out.println(name + ": " + difference));
        List<Trace.Difference> confirmed = confirmed(kafka, seen);
        System.out.println(name + ": " + seen.size() + " differences, of which Kafka has repeated " + confirmed.size());
        if (!confirmed.isEmpty()) {
            Trace.Difference first = confirmed.get(0);
            List<Step> shortest =
                    shrink(Sequences.about(first.topic(), steps.subList(0, first.index() + 1)), first.topic());
            throw new AssertionError(name + " differs from Apache Kafka: " + confirmed
                    + "\nThe shortest sequence found for the first difference:\n"
                    + shortest.stream().map(Step::toString).collect(Collectors.joining("\n")));
        }
    }

    /** Returns the differences up to which Kafka has the same states in a second run. On a busy machine, it fences brokers by itself. */
    private static List<Trace.Difference> confirmed(Trace kafka, List<Trace.Difference> seen) {
        if (seen.isEmpty()) {
            return seen;
        }
        Trace again = Player.onKafka(kafka.steps()
                .subList(0, seen.get(seen.size() - 1).index() + 1));
        List<Trace.Difference> varied = kafka.differencesOf(again);
        return seen.stream()
                .filter(one -> varied.stream()
                        .noneMatch(other -> other.topic() == one.topic() && other.index() <= one.index()))
                .toList();
    }

    private static List<Step> shrink(List<Step> steps, int topic) {
        long endNanos = System.nanoTime()
                + Duration.ofSeconds(Long.getLong(PREFIX + "shrink.seconds", 900))
                        .toNanos();
        return Sequences.shrink(steps, shorter -> {
            if (System.nanoTime() - endNanos > 0) {
                return false;
            }
            Trace kafka = Player.onKafka(shorter);
            List<Trace.Difference> seen = kafka.unlistedDifferencesOf(Player.onTidemark(kafka)).stream()
                    .filter(difference -> difference.topic() == topic)
                    .toList();
            return !confirmed(kafka, seen).isEmpty();
        });
    }
}
