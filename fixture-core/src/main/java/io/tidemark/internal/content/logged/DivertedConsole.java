package io.tidemark.internal.content.logged;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import org.jspecify.annotations.Nullable;

/**
 * Diverts what one thread prints to {@code System.out} and {@code System.err}, and what the threads print that descend from it from
 * now on. The output of all other threads passes unchanged. Diversions may overlap, and end in any order. Thread-safe.
 */
@SuppressWarnings("LockOnNonEnclosingClassLiteral") // all class loaders must share the lock, as they share the streams
public final class DivertedConsole implements AutoCloseable {
    @SuppressWarnings("ThreadLocalUsage") // each diversion has its own threads
    private final ThreadLocal<Boolean> descent = new InheritableThreadLocal<>();

    private final Thread owner = Thread.currentThread();
    private final @Nullable ForkJoinPool poolOfOwner = ForkJoinTask.getPool();
    private final PrintStream destination;
    private final PrintStream console;
    private final boolean takesSharedThreads;
    private volatile boolean isClosed;

    public DivertedConsole(PrintStream destination) {
        this(destination, false);
    }

    /** @param withSharedThreads true to divert also older threads, such as those of shared pools, unless tests run in parallel */
    public DivertedConsole(PrintStream destination, boolean withSharedThreads) {
        // The pools in which JUnit runs tests in parallel have their own classes of threads.
        this.takesSharedThreads = withSharedThreads && owner.getClass() == Thread.class;
        this.destination = destination;
        descent.set(true);

        synchronized (System.class) {
            console = System.err;
            System.setOut(new Fork(this, System.out));
            System.setErr(new Fork(this, console));
        }
    }

    /** Returns {@code System.err} as it was before. */
    public PrintStream console() {
        return console;
    }

    /** Prints a line that is not meant for the console, if the output of the current thread is diverted. */
    public static void offer(String line) {
        for (PrintStream stream = System.out; stream instanceof Fork fork; stream = fork.original) {
            if (fork.diversion.appliesHere()) {
                fork.println(line);
                return;
            }
        }
    }

    /** A pool adds a worker when one of its threads blocks, and JUnit runs other tests on that worker. */
    private boolean appliesHere() {
        ForkJoinPool pool = ForkJoinTask.getPool();
        boolean isShared = pool != null && (pool.equals(poolOfOwner) || pool.equals(ForkJoinPool.commonPool()));
        boolean isTaken =
                takesSharedThreads && !Thread.currentThread().getName().startsWith("tidemark-");
        return !isClosed && (isTaken || Thread.currentThread().equals(owner) || (descent.get() != null && !isShared));
    }

    /** A stream that somebody else has set meanwhile stays. */
    @Override
    public void close() {
        isClosed = true;
        descent.remove();
        synchronized (System.class) {
            System.setOut(withoutClosed(System.out));
            System.setErr(withoutClosed(System.err));
        }
    }

    private static PrintStream withoutClosed(PrintStream stream) {
        return stream instanceof Fork fork && fork.diversion.isClosed ? withoutClosed(fork.original) : stream;
    }

    /** Passes text on as text, because only the target knows its encoding. */
    private static final class Fork extends PrintStream {
        private final DivertedConsole diversion;
        private volatile PrintStream original;

        Fork(DivertedConsole diversion, PrintStream original) {
            super(OutputStream.nullOutputStream());
            this.diversion = diversion;
            this.original = original;
        }

        private PrintStream target() {
            // While diversions keep overlapping, the chain must not grow.
            PrintStream open = withoutClosed(original);
            original = open;
            return diversion.appliesHere() ? diversion.destination : open;
        }

        @Override
        public void write(int next) {
            target().write(next);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            target().write(bytes, from, length);
        }

        @Override
        public void print(char sign) {
            target().print(sign);
        }

        @Override
        public void print(char[] text) {
            target().print(text);
        }

        @Override
        public void print(@Nullable String text) {
            target().print(text);
        }

        @Override
        public void print(@Nullable Object printed) {
            target().print(printed);
        }

        @Override
        public void println(char sign) {
            target().println(sign);
        }

        @Override
        public void println(char[] text) {
            target().println(text);
        }

        @Override
        public void println(@Nullable String text) {
            target().println(text);
        }

        @Override
        public void println(@Nullable Object printed) {
            target().println(printed);
        }

        @Override
        public void flush() {
            target().flush();
        }

        @Override
        public void close() {
            flush();
        }
    }
}
