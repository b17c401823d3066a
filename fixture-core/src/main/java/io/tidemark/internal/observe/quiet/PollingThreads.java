package io.tidemark.internal.observe.quiet;

import io.tidemark.clients.LocalClients;
import java.util.Arrays;
import java.util.List;

/**
 * Looks for consumers of this JVM that are in a long poll. The metrics of a consumer show only when its last poll began, and the stack
 * of a thread does not show which consumer it polls, so this class compares their numbers.
 */
public final class PollingThreads {
    private static final String CONSUMER = "org.apache.kafka.clients.consumer.KafkaConsumer";

    private PollingThreads() {}

    /**
     * Returns true if more threads are in a poll than consumers have begun one since a value of {@link System#nanoTime}. It leaves
     * out the consumers of the fixture, which report their polls themselves.
     */
    public static boolean isAnyInPollSince(long nanos) {
        long threads = Thread.getAllStackTraces().values().stream()
                .map(Arrays::asList)
                .filter(PollingThreads::isInPoll)
                .count();
        return threads
                > ClientBeans.read().polledAfterNanos().values().stream()
                        .filter(polled -> polled - nanos > 0)
                        .count();
    }

    private static boolean isInPoll(List<StackTraceElement> stack) {
        return stack.stream()
                        .anyMatch(frame -> frame.getClassName().equals(CONSUMER)
                                && frame.getMethodName().equals("poll"))
                && stack.stream().noneMatch(frame -> frame.getClassName().equals(LocalClients.FIXTURE_CONSUMER));
    }
}
