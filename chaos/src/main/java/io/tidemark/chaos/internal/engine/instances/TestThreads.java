package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Start;
import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Writer;
import io.tidemark.chaos.internal.proxy.InstanceThreads;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The threads that run tests, and those that these start while the sockets are watched. Created in the thread of a test. */
final class TestThreads {
    private static final Pattern NUMBER = Pattern.compile("\\d+$");

    /** The threads in which JUnit runs a test, or a part of one, that it may abandon at its timeout. */
    private static final String WITH_TIMEOUT = "junit-timeout-thread-#";

    private final long ownId = Thread.currentThread().threadId();
    private final String pool = poolOf(Thread.currentThread().getName());
    private final Map<Long, Start> starts = new HashMap<>();
    private boolean areParallel;

    TestThreads() {
        look();
    }

    /** The threads of one pool differ in the number at the end of their names. */
    private static String poolOf(String thread) {
        return NUMBER.matcher(thread).replaceFirst("#");
    }

    static boolean areOfOnePool(Writer one, Writer other) {
        return poolOf(one.name()).equals(poolOf(other.name()));
    }

    /** Returns true if the other thread has started this one while the sockets were watched, also through further threads. */
    boolean descendsFrom(Writer thread, Writer other) {
        Start start = starts.get(thread.id());
        return start != null && (start.parent().id() == other.id() || descendsFrom(start.parent(), other));
    }

    /** Looks for other threads of the test runner. */
    void look() {
        areParallel |= Stream.of(InstanceThreads.allThreads())
                .anyMatch(thread ->
                        thread.threadId() != ownId && poolOf(thread.getName()).equals(pool));
    }

    /** Returns true if other tests may have run at the same time. */
    boolean areParallel() {
        return areParallel;
    }

    /** Notes the start of a thread that belongs to no instance. */
    void onThread(Start start) {
        if (start.parent().id() < start.thread().id()) {
            starts.put(start.thread().id(), start);
        }
    }

    /** Returns true for a thread that runs this test or another. */
    boolean include(Writer thread) {
        String itsPool = poolOf(thread.name());
        return thread.id() == ownId || itsPool.equals(pool) || itsPool.equals(WITH_TIMEOUT);
    }

    /** Returns true if a test has started a thread after this time, or one from which it descends, as Awaitility does. */
    boolean haveStarted(Writer thread, Instant after) {
        Start start = starts.get(thread.id());
        return start != null
                && start.time().isAfter(after)
                && (include(start.parent()) || haveStarted(start.parent(), after));
    }
}
