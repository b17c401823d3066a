package io.tidemark.chaos.internal.engine.instances;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Follows the threads that poll for one instance in this JVM. Their stack traces show what no request does. */
final class ConsumerThreads {
    private static final Set<String> CONSUMERS = Set.of(
            "org.apache.kafka.clients.consumer.KafkaConsumer", "org.apache.kafka.clients.consumer.KafkaShareConsumer");

    private final Set<Thread> polling = new LinkedHashSet<>();

    /** Notes which of the threads of the instance are in a consumer now. */
    void note(List<Thread> threads) {
        threads.stream()
                .filter(thread -> !thread.getName().startsWith("kafka-") && !polling.contains(thread))
                .filter(thread -> has(thread.getStackTrace(), frame -> CONSUMERS.contains(frame.getClassName())))
                .forEach(polling::add);
    }

    boolean areKnown() {
        return !polling.isEmpty();
    }

    /** Returns true if each thread that has polled has ended, or its task has. */
    boolean areGone() {
        return areKnown() && polling.stream().noneMatch(ConsumerThreads::isBusy);
    }

    /** Returns the stack traces of those that are not gone. */
    List<List<StackTraceElement>> stacks() {
        return polling.stream()
                .filter(ConsumerThreads::isBusy)
                .map(thread -> List.of(thread.getStackTrace()))
                .toList();
    }

    static boolean isBusy(Thread thread) {
        return thread.isAlive() && !awaitsTask(thread.getStackTrace());
    }

    /** A scheduled executor may run the task again, after a pause. */
    private static boolean awaitsTask(StackTraceElement[] stack) {
        return has(
                        stack,
                        frame -> frame.getClassName().equals("java.util.concurrent.ThreadPoolExecutor")
                                && frame.getMethodName().equals("getTask"))
                && !has(stack, frame -> frame.getClassName().endsWith("$DelayedWorkQueue"));
    }

    private static boolean has(StackTraceElement[] stack, Predicate<StackTraceElement> frame) {
        return Arrays.stream(stack).anyMatch(frame);
    }
}
