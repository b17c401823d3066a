package io.tidemark.chaos.internal.proxy;

import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The threads that some code creates, and those that these create. Thread-safe.
 *
 * <p>A thread group would need a new thread for the code, and a context class loader would change where frameworks define
 * their proxies. An inheritable thread-local changes nothing. It is called while a child is constructed, but is not told
 * which, so the child is recognized by its id: the JVM numbers threads in the order of their construction. A member
 * is missed if another thread is constructed in the same few microseconds. That other thread then passes for a member, until
 * {@link #onStart} shows who has started it.
 */
final class ThreadFamily {
    /** How many threads others may construct at the very moment in which a member is constructed. */
    private static final int MARGIN = 8;

    /** One value for all families. With one each, a thread in two families would use up ids twice, and the second would miss its members. */
    private static final ThreadLocal<@Nullable ThreadFamily> OF_THREAD = new InheritableThreadLocal<>() {
        @Override
        protected @Nullable ThreadFamily childValue(@Nullable ThreadFamily ofParent) {
            if (ofParent != null) {
                ofParent.onConstruction();
            }
            return ofParent;
        }
    };

    private final NavigableSet<Long> ids = new ConcurrentSkipListSet<>();

    /** The threads that have been in {@link #call}. Outside of it, they create threads that are no members. */
    private final Set<Long> callers = ConcurrentHashMap.newKeySet();

    /** The ids that were expected for threads which a caller has constructed. */
    private final Set<Long> ofCallers = ConcurrentHashMap.newKeySet();

    /** The members that have constructed a thread, also those whose own id was missed. */
    private final Set<Long> parents = ConcurrentHashMap.newKeySet();

    ThreadFamily() {
        // The first run of this code links classes, which gives other threads milliseconds to take the id of a member.
        call(() -> new Thread("never started"));
        ids.clear();
    }

    /** Adds the thread that the calling thread is constructing. */
    private void onConstruction() {
        long first = useUpId();
        // Keeps the members of other families out of the margin.
        for (int i = 0; i < MARGIN; i++) {
            useUpId();
        }
        // A thread has its id before it inherits values.
        ids.add(first - 1);
        long parentId = Thread.currentThread().threadId();
        if (callers.contains(parentId)) {
            ofCallers.add(first - 1);
        } else {
            parents.add(parentId);
        }
    }

    /** Returns true if this JVM numbers its threads as expected. One attempt may fail because of another thread. */
    static boolean works() {
        ThreadFamily family = new ThreadFamily();
        return IntStream.range(0, MARGIN)
                .anyMatch(attempt -> family.contains(
                        family.call(() -> new Thread("never started")).threadId()));
    }

    /** Runs code in the calling thread. The threads that it creates are members, and of no other family. */
    <T> T call(Supplier<T> code) {
        ThreadFamily outer = OF_THREAD.get();
        OF_THREAD.set(this);
        callers.add(Thread.currentThread().threadId());
        try {
            return code.get();
        } finally {
            OF_THREAD.set(outer);
        }
    }

    /**
     * Removes a thread that has only got the id that was expected for a member. It shows by its starter: a stranger to the family, or a
     * caller although a member was constructing a thread.
     */
    void onStart(long threadId, long starterId) {
        boolean isOfCall = callers.contains(starterId) && ofCallers.contains(threadId);
        if (!isOfCall && !parents.contains(starterId) && !ids.contains(starterId)) {
            ids.remove(threadId);
        }
    }

    /** Returns true if a thread has the id that was expected for a member. */
    boolean contains(long threadId) {
        return ids.contains(threadId);
    }

    /** Returns true also for a member whose expected id went to a thread that was constructed at the same moment. */
    boolean mayContain(Thread thread) {
        Long expected = ids.ceiling(thread.threadId());
        return expected != null && expected - thread.threadId() <= MARGIN;
    }

    private static long useUpId() {
        return new Thread(null, null, "never started", 0, false).threadId();
    }
}
