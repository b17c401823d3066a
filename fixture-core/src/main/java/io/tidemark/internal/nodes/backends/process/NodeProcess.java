package io.tidemark.internal.nodes.backends.process;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The running program of one node, in a process of the operating system ({@link JvmProcess}) or in a container.
 * Thread-safe.
 *
 * <pre>{@code
 * NodeProcess process = launcher.launch(setup, System.out::println);
 * process.kill();
 * }</pre>
 */
public interface NodeProcess {
    /** The time limit of {@link #awaitEnd}. */
    long END_SECONDS = 60;

    /** Completes when the program has ended and its output is read. */
    CompletableFuture<?> exit();

    /** Describes an unexpected end of the program for an error message, with its last output. */
    String describeExit();

    /** Kills the program, also if it is paused. On return it has ended and its sockets are closed. */
    void kill();

    /** Pauses all threads of the program. Its sockets stay open. */
    void pause();

    void resume();

    /** Connects to a port at which the program listens. */
    default Socket connect(int port) throws IOException {
        return new Socket(NodeProgram.HOST, port);
    }

    /**
     * Waits until a killed program has ended. An interrupt does not end the wait, because nothing may be left of a node
     * when a test is interrupted.
     *
     * @param what for the message, for example {@code the process of broker 1 to exit}
     * @throws IllegalStateException if it takes longer than 60 seconds
     */
    static void awaitEnd(CompletableFuture<?> end, String what) {
        try {
            end.copy().orTimeout(END_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof TimeoutException
                    ? new IllegalStateException("Waited " + END_SECONDS + " s in vain for " + what, e)
                    : e;
        }
    }

    /** Starts the program of a node. */
    @FunctionalInterface
    interface Launcher {
        /**
         * Starts the program without waiting for it.
         *
         * @param setup the first input of the program
         * @param lineListener receives each line that the program prints
         */
        NodeProcess launch(byte[] setup, Consumer<String> lineListener);
    }
}
