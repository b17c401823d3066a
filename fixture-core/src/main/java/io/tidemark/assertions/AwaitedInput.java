package io.tidemark.assertions;

import io.tidemark.ClusterWork;
import io.tidemark.TopicHandle;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.MetSoFar;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.broker.controller.TopicNames;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.internal.observe.quiet.NotProcessed;
import io.tidemark.internal.observe.quiet.Obstacle;
import io.tidemark.internal.observe.quiet.Obstacle.Weight;
import io.tidemark.internal.support.text.RecordText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The topics that an application must have processed before an assertion checks its output.
 *
 * @param topics at least one
 * @param groups the only groups that count; empty if the test has named none
 */
record AwaitedInput(List<String> topics, List<String> groups) {
    private static final Logger LOG = LoggerFactory.getLogger(AwaitedInput.class);
    private static final String NAME_THE_GROUPS =
            "name the groups that count: whenProcessed(...).byGroups(...), or isProcessedBy(...).";

    /** Longer than usual, because each check asks for the state of all groups, and counts the records that they have left. */
    private static final Duration INTERVAL = Duration.ofMillis(10);

    AwaitedInput {
        for (String topic : topics) {
            String problem = TopicNames.problem(Objects.requireNonNull(topic, "the name of an input topic"));
            if (problem != null) {
                throw new IllegalArgumentException("Cannot use whenProcessed with [" + topic + "]: " + problem);
            }
        }
    }

    /** The parts of the proof that are missing. */
    record Gaps(List<Obstacle> all, String output, boolean hasNamedGroups) {
        boolean awaitsCommitOf(String groupId) {
            return weighing(all, Weight.BETWEEN).stream()
                    .anyMatch(obstacle -> obstacle.kind() == Obstacle.Kind.UNFINISHED
                            && obstacle.subject().equals(groupId));
        }

        @Override
        public String toString() {
            return "Topic " + output
                    + " was not checked, because more records may come. A group has finished a record when it has committed its offset."
                    + "\nBy default, Kafka Streams commits every 30 s (commit.interval.ms), and a consumer every 5 s (auto.commit.interval.ms)."
                    + (hasNamedGroups
                            ? ""
                            : "\nIf a group has no part in the way to " + output + ", " + NAME_THE_GROUPS);
        }
    }

    /**
     * Waits for the proof, and throws unless it holds in time. Until then it also waits for other work, which is no failure: a test
     * may rely on a group that it has given work through a topic that it has not named.
     *
     * @param awaited the least weight of that other work
     * @return true if there is work that it has not waited for
     */
    boolean await(TopicAssert topic, RecordSelection selection, Patience patience, Weight awaited) {
        TopicHandle output = topic.handle();
        List<Obstacle> last = new ArrayList<>();
        AtomicLong lookNanos = new AtomicLong();
        Subject<Gaps> subject = new Subject<>(
                String.join(" and ", topics),
                "topic",
                output.cluster(),
                () -> {
                    // A look that throws has no obstacles.
                    last.clear();
                    lookNanos.set(System.nanoTime());
                    last.addAll(
                            ClusterWork.obstacles(output.cluster(), topics, groups, output.name(), selection.test()));
                    return Optional.of(new Gaps(List.copyOf(last), output.name(), !groups.isEmpty()));
                },
                Absence.UNEXPLAINED,
                seen -> null,
                output.name());
        AtomicBoolean isProven = new AtomicBoolean();
        List<Runnable> endOfExtraWait = new ArrayList<>();
        Expectation<Gaps> finished = new Expectation<Gaps>("the processing", "finished", gaps -> {
                    Verdict verdict = judge(gaps, awaited, isProven);
                    if (isProven.get() && verdict instanceof MetSoFar && endOfExtraWait.isEmpty()) {
                        endOfExtraWait.add(
                                ClusterWork.beginExtraWait(output.cluster(), topics, output.name(), lookNanos.get()));
                    }
                    return verdict;
                })
                .reporting(gaps -> new Mismatch.Uncommitted(new Mismatch.Absent(gaps.output()), gaps::awaitsCommitOf));
        try {
            topic.checkWithoutProof(subject, finished, patience.every(INTERVAL).resting());
        } catch (AssertionError refusal) {
            refusal.addSuppressed(new NotProcessed(weighing(last, Weight.BETWEEN)));
            throw refusal;
        } finally {
            endOfExtraWait.forEach(Runnable::run);
        }
        List<Obstacle> unfinished = weighing(last, awaited);
        if (!unfinished.isEmpty() && awaited == Weight.IN_PROGRESS) {
            LOG.warn(
                    "whenProcessed({}) has waited for its whole timeout, although the input is processed: {}. To skip that wait, {}",
                    String.join(", ", topics),
                    textOf(unfinished, "; "),
                    NAME_THE_GROUPS);
        }
        return last.size() > unfinished.size();
    }

    /** Once only further groups are left to wait for, new obstacles come from their work, and cause no failure. */
    static Verdict judge(Gaps gaps, Weight awaited, AtomicBoolean isProven) {
        List<Obstacle> between = weighing(gaps.all(), Weight.BETWEEN);
        if (!between.isEmpty() && !isProven.get()) {
            return new NotYet(textOf(between, "\n  "));
        }
        if (awaited == Weight.IN_PROGRESS && weighing(gaps.all(), Weight.BESIDE).isEmpty()) {
            isProven.set(true);
        }
        return weighing(gaps.all(), awaited).isEmpty() ? new Met() : new MetSoFar();
    }

    private static List<Obstacle> weighing(List<Obstacle> all, Weight least) {
        return all.stream().filter(obstacle -> obstacle.weighs(least)).toList();
    }

    private static String textOf(List<Obstacle> obstacles, String separator) {
        // Each kind shows, because a thousand partitions with lag must not hide the one client that holds a record.
        return obstacles.stream()
                .collect(Collectors.groupingBy(
                        Obstacle::kind,
                        LinkedHashMap::new,
                        Collectors.mapping(
                                obstacle -> RecordText.line(obstacle.text()),
                                Collectors.toCollection(LinkedHashSet::new))))
                .values()
                .stream()
                .flatMap(texts -> Stream.concat(
                        texts.stream().limit(Difference.MOST_SHOWN),
                        Stream.of("and " + (texts.size() - Difference.MOST_SHOWN) + " more like that")
                                .filter(_ -> texts.size() > Difference.MOST_SHOWN)))
                .collect(Collectors.joining(separator));
    }
}
