package io.tidemark.assertions;

import io.tidemark.ClusterWork;
import io.tidemark.assertions.Verdict.Met;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Refuses {@code eventually()} before a claim that an empty topic would pass, if there is nothing to wait for. It would pass at once, also
 * beside an application that has not read its input yet.
 */
final class WaitForNothing {
    private WaitForNothing() {}

    /**
     * Judges the claim at the first look that can read the topic. If there is none in time, it fails as the claim would.
     *
     * @throws IllegalStateException if the claim holds then, and no removal or transaction can be the reason
     */
    static void refuse(TopicAssert topic, String what, String expected, Function<TopicLogs, Checked> look) {
        AtomicBoolean isRefused = new AtomicBoolean();
        Subject<Checked> subject = topic.subject(() -> topic.logs().map(look));
        topic.check(subject, new Expectation<>(topic.qualified(what), expected, first -> {
            isRefused.set(first.miss() == null && !ClusterWork.hasWithdrawals(topic.handle()));
            return new Met();
        }));
        if (isRefused.get()) {
            throw new IllegalStateException(
                    "eventually() cannot wait for nothing to happen: the assertion on the " + what
                            + " of " + subject.name()
                            + " holds already, and also for an empty topic, so it would pass before the"
                            + " application has done anything. Use whenProcessed(inputTopic) to check when the application has"
                            + " processed its input, or throughout(time) to check for a time. Or begin the chain with an assertion"
                            + " that needs a record, as in eventually().hasRecords(1).hasNoDuplicateValues()");
        }
    }
}
