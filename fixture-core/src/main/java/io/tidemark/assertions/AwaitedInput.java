package io.tidemark.assertions;

import io.tidemark.ClusterWork;
import io.tidemark.TopicHandle;
import io.tidemark.account.Mismatch;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.broker.controller.TopicNames;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The topics that an application must have processed before an assertion checks its output.
 *
 * @param topics at least one
 */
record AwaitedInput(List<String> topics) {
    /** Longer than usual, because each check asks for the state of all groups. */
    static final Duration INTERVAL = Duration.ofMillis(10);

    AwaitedInput {
        for (String topic : topics) {
            String problem = TopicNames.problem(Objects.requireNonNull(topic, "the name of an input topic"));
            if (problem != null) {
                throw new IllegalArgumentException("Cannot use whenProcessed with [" + topic + "]: " + problem);
            }
        }
    }

    /** The parts of the proof that are missing. */
    record Gaps(List<String> all, String output) {
        @Override
        public String toString() {
            return "Topic " + output
                    + " was not checked, because more records may come. A group has finished a record when it has committed its offset."
                    + "\nBy default, Kafka Streams commits every 30 s (commit.interval.ms), and a consumer every 5 s (auto.commit.interval.ms).";
        }
    }

    Subject<Gaps> subject(TopicHandle output, RecordSelection selection) {
        return new Subject<>(
                String.join(" and ", topics),
                "topic",
                output.cluster(),
                () -> Optional.of(new Gaps(
                        ClusterWork.missingProof(output.cluster(), topics, output.name(), selection.test()),
                        output.name())),
                Absence.UNEXPLAINED,
                seen -> null,
                output.name());
    }

    Expectation<Gaps> expectation() {
        return new Expectation<Gaps>(
                        "the processing",
                        "finished",
                        gaps -> gaps.all().isEmpty() ? new Met() : new NotYet(String.join("\n  ", gaps.all())))
                .reporting(gaps -> new Mismatch.Absent(gaps.output()));
    }
}
