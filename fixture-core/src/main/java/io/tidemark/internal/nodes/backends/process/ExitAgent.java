package io.tidemark.internal.nodes.backends.process;

import java.io.File;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A Java agent that ends its JVM on a system without signals. The JVM exits cleanly when a file appears, and at once when
 * the JVM that has started it is gone.
 *
 * <p>An agent leaves the program's main class and its input as they are. Its jar has this class alone, so it must use
 * nothing but the JDK, and have no nested class.
 */
final class ExitAgent {
    /** The exit code of a JVM after SIGTERM. */
    private static final int TERMINATED = 143;

    /** The exit code of a process after SIGKILL. */
    private static final int KILLED = 137;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private ExitAgent() {}

    /** @param argument the process id of the starting JVM, a comma, and the URI of the file that asks for the exit */
    public static void premain(String argument) {
        int comma = argument.indexOf(',');
        Optional<ProcessHandle> parent = ProcessHandle.of(Long.parseLong(argument.substring(0, comma)));
        File request = new File(URI.create(argument.substring(comma + 1)));
        startDaemon("tidemark-end-of-test", () -> watch(parent, request));
    }

    private static void watch(Optional<ProcessHandle> parent, File request) {
        boolean isExiting = false;
        while (parent.filter(ProcessHandle::isAlive).isPresent()) {
            if (!isExiting && request.exists()) {
                isExiting = true;
                // The watch goes on meanwhile, because a shutdown hook may never return.
                startDaemon("tidemark-exit", () -> System.exit(TERMINATED));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        Runtime.getRuntime().halt(KILLED);
    }

    private static void startDaemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }
}
