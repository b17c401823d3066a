package io.tidemark.internal.nodes.backends.process;

import io.tidemark.internal.support.waiting.Uninterrupted;
import io.tidemark.internal.support.waiting.Wait;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Waits until SIGSTOP has stopped all threads of a process. A thread inside a system call, for example a write to a
 * socket, stops only after that call, and on a busy machine this can be much later than the signal.
 *
 * <p>Linux shows the state of each thread in {@code /proc}. On other systems there is no wait.
 */
final class StoppedThreads {
    /** A disk that does not answer can hold a thread in a system call for as long as it likes. */
    private static final long LIMIT_SECONDS = 5;

    private StoppedThreads() {}

    /** Waits for at most 5 seconds. */
    static void await(JvmProcess process) {
        Path threads = Path.of("/proc", Long.toString(process.pid()), "task");
        Uninterrupted.run(() -> Wait.upTo(Duration.ofSeconds(LIMIT_SECONDS), "the threads to stop")
                .until(() -> !process.isRunning() || !Files.isDirectory(threads) || areStopped(threads)));
    }

    private static boolean areStopped(Path threads) {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(threads)) {
            for (Path folder : folders) {
                if (!isStopped(Files.readString(folder.resolve("stat")))) {
                    return false;
                }
            }
            return true;
        } catch (IOException | DirectoryIteratorException e) {
            // A thread has ended since the folder was listed.
            return false;
        }
    }

    /** Reads the state from a line such as {@code 4711 (main) T 4242 ...}. The name can contain parentheses. */
    private static boolean isStopped(String stat) {
        return "Tt".indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) >= 0;
    }
}
