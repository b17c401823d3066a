package io.tidemark.internal.content.logged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the first errors and the last one that the applications of one cluster log in each test. Thread-safe. */
public final class ErrorBook {
    private static final int MOST_OF_A_KIND = 4;
    private static final int MOST_KEPT = 64;
    /** An application that fails in a loop logs thousands of lines in a second. */
    private static final int MOST_IN_A_SECOND = 100;

    private static final InheritableThreadLocal<@Nullable Origin> ORIGIN = new InheritableThreadLocal<>();
    private static final AtomicInteger OPEN_BOOKS = new AtomicInteger();
    private static final Set<Test> RUNNING = ConcurrentHashMap.newKeySet();

    private final Consumer<LogLine> listener = this::onLine;
    private final List<Entry> entries = new ArrayList<>();
    private volatile boolean isOpen;
    private int tests;
    private long second;
    private int examined;

    /** The clusters and the test for which a thread works. */
    private record Origin(List<ErrorBook> books, @Nullable Test test) {}

    /**
     * @param last its latest repetition, which may be at another record, or in a test whose runner does not say when it begins
     * @param testNumber how many tests had begun on the cluster
     * @param test the running test whose thread has logged it
     */
    private record Entry(
            LoggedError error,
            LoggedError last,
            int testNumber,
            @Nullable Test test) {}

    /** One test. Threads that the test starts belong to it until it is closed, and to its clusters afterwards. */
    public static final class Test implements AutoCloseable {

        private final List<ErrorBook> books;

        private Test(List<ErrorBook> books) {
            this.books = books;
        }

        @Override
        public void close() {
            RUNNING.remove(this);
            if (equals(origin().test())) {
                ORIGIN.remove();
            }
        }
    }

    /** Notes that a test on the clusters of these books begins in the current thread. */
    public static Test beginTest(List<ErrorBook> books) {
        Test test = new Test(books);
        RUNNING.add(test);
        ORIGIN.set(new Origin(books, test));
        books.forEach(ErrorBook::countTest);
        return test;
    }

    private synchronized void countTest() {
        tests++;
    }

    /** Begins to listen. The current thread, and those that it starts from now on, work for this cluster. */
    public void open() {
        Origin before = origin();
        isOpen = true;
        OPEN_BOOKS.incrementAndGet();
        ORIGIN.set(new Origin(
                Stream.concat(before.books().stream().filter(book -> book.isOpen), Stream.of(this))
                        .toList(),
                before.test()));
        LogTap.add(listener);
    }

    public void close() {
        if (isOpen) {
            isOpen = false;
            OPEN_BOOKS.decrementAndGet();
            LogTap.remove(listener);
        }
        if (origin().test() == null && origin().books().stream().noneMatch(book -> book.isOpen)) {
            // The value would keep the class loader of a nested test run.
            ORIGIN.remove();
        }
    }

    private static Origin origin() {
        return Objects.requireNonNullElseGet(ORIGIN.get(), () -> new Origin(List.of(), null));
    }

    private void onLine(LogLine line) {
        String thread = line.thread();
        // The thread of an asynchronous logger works for everybody.
        Origin origin = thread.equals(Thread.currentThread().getName()) ? origin() : new Origin(List.of(), null);
        boolean isOwn = origin.books().contains(this);
        if ((isOwn || isOnlyCandidateFor(origin))
                && !thread.startsWith("tidemark-broker")
                && !thread.startsWith("tidemark-controller")
                && examines(line)) {
            Test test = origin.test();
            LoggedError.of(line)
                    .flatMap(error -> isOwn ? Optional.of(error) : error.ofUnknownThread())
                    .ifPresent(error -> add(error, test != null && RUNNING.contains(test) ? test : null));
        }
    }

    /** A thread of a pool may be older than the cluster. The clusters of cached application contexts are open, but have no test. */
    private boolean isOnlyCandidateFor(Origin origin) {
        return origin.books().stream().noneMatch(book -> book.isOpen)
                && (OPEN_BOOKS.get() == 1
                        || (!RUNNING.isEmpty() && RUNNING.stream().allMatch(test -> test.books.contains(this))));
    }

    private synchronized boolean examines(LogLine line) {
        long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
        examined = now == second ? examined : 0;
        second = now;
        return line.thrown() == null || examined++ < MOST_IN_A_SECOND;
    }

    private synchronized void add(LoggedError error, @Nullable Test test) {
        int ofThisKind = 0;
        int newest = -1;
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (entry.testNumber() == tests
                    && entry.error().kind() == error.kind()
                    && Objects.equals(entry.test(), test)) {
                if (entry.error().quote().equals(error.quote())) {
                    entries.set(i, new Entry(entry.error().completedBy(error), error, tests, test));
                    return;
                }
                ofThisKind++;
                newest = i;
            }
        }
        if (ofThisKind >= MOST_OF_A_KIND && (tests > 0 || !error.isError())) {
            // The first ones may all be provoked.
            entries.remove(newest);
        }
        entries.add(new Entry(error, error, tests, test));
        if (entries.size() > MOST_KEPT) {
            entries.remove(0);
        }
    }

    /**
     * Returns the errors since a moment, the first first, without those of other tests than that of the current thread. Errors
     * from before the first test count for every test, because an application that has failed at its start stays so.
     */
    public synchronized List<LoggedError> since(long nanos) {
        Test own = origin().test();
        return entries.stream()
                .filter(entry -> entry.test() == null || own == null || own.equals(entry.test()))
                .flatMap(entry -> Stream.of(entry.error(), entry.last())
                        .filter(error -> error.nanos() - nanos >= 0 || (entry.testNumber() == 0 && tests > 0))
                        .distinct())
                .sorted(Comparator.comparingLong(error -> error.nanos() - nanos))
                .toList();
    }

    public synchronized void clear() {
        entries.clear();
    }
}
