package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Warns of calls such as {@code eventually()} that no assertion has followed. A test may keep the result for later, so the warning
 * comes when the test ends or the cluster closes. Thread-safe.
 *
 * <pre>{@code
 * Runnable onUse = UnusedWaits.note(cluster, "eventually()", WaitingAssert.class);
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class UnusedWaits {
    private final Set<Call> unused = new LinkedHashSet<>();

    /** @param identity tells the calls of one line apart */
    private record Call(String place, RunningTests.@Nullable Test test, Object identity) {}

    private UnusedWaits() {}

    /**
     * Notes a call, and returns what to run when an assertion follows it.
     *
     * @param called the class of the called method; its caller is the line of the test
     */
    public static Runnable note(Cluster cluster, String method, Class<?> called) {
        String line = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.skip(1)
                        .filter(frame -> !called.isAssignableFrom(frame.getDeclaringClass()))
                        .findFirst())
                .map(frame -> " at " + frame.toStackTraceElement())
                .orElse("");
        Call call = new Call(method + line, RunningTests.of(cluster).find().orElse(null), new Object());
        UnusedWaits waits = HabitControl.attached(cluster, UnusedWaits.class, UnusedWaits::new);
        waits.add(call);
        return () -> waits.remove(call);
    }

    static void onEnd(Cluster cluster, RunningTests.Test test) {
        if (cluster.attachments.get(UnusedWaits.class) instanceof UnusedWaits waits) {
            waits.warn(cluster, call -> test.equals(call.test()));
        }
    }

    static void onClose(Cluster cluster) {
        if (cluster.attachments.get(UnusedWaits.class) instanceof UnusedWaits waits) {
            waits.warn(cluster, call -> true);
        }
    }

    private void warn(Cluster cluster, Predicate<Call> isDue) {
        String text =
                "has neither waited nor checked anything, because no assertion on the state has run after it. Add one, as in"
                        + " whenProcessed(\"orders\").exists(). satisfies(...) counts from AssertJ 3.22 on";
        for (String place : take(isDue)) {
            LoggerFactory.getLogger(UnusedWaits.class).warn("{} {}", place, text);
            cluster.warn(place, text);
        }
    }

    private synchronized void add(Call call) {
        unused.add(call);
    }

    private synchronized void remove(Call call) {
        unused.remove(call);
    }

    private synchronized List<String> take(Predicate<Call> isDue) {
        List<String> places =
                unused.stream().filter(isDue).map(Call::place).distinct().toList();
        unused.removeIf(isDue);
        return places;
    }
}
