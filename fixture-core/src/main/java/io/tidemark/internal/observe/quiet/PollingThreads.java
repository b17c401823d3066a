package io.tidemark.internal.observe.quiet;

import java.util.Arrays;

/**
 * Looks for consumers of this JVM that are in a long poll. The metrics of a consumer show only when its last poll began, and the stack
 * of a thread does not show which consumer it polls, so this class compares their numbers.
 */
public final class PollingThreads {
    private static final String CONSUMER = "org.apache.kafka.clients.consumer.KafkaConsumer";

    private PollingThreads() {}

    /**
     * Returns true if there is a thread in a poll for each consumer that has ever polled, so that none of them can hang.
     *
     * @param withoutMetrics the number of consumers to count beside those that show their polls as metrics
     */
    public static boolean areAllInPoll(int withoutMetrics) {
        long threads = Thread.getAllStackTraces().values().stream()
                .filter(stack -> Arrays.stream(stack).anyMatch(PollingThreads::isPoll))
                .count();
        return threads >= ClientBeans.read().polledAfterNanos().size() + withoutMetrics;
    }

    private static boolean isPoll(StackTraceElement frame) {
        return frame.getClassName().equals(CONSUMER) && frame.getMethodName().equals("poll");
    }
}
