package io.tidemark.internal.nodes.backends.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills a process when this JVM ends, also if this JVM is killed and the process is paused.
 *
 * <p>The guard is a shell that reads a pipe from this JVM. The pipe ends with this JVM, however that ends. The shell
 * starts in a few milliseconds and needs no memory worth mentioning, so each process has its own, and clusters share
 * nothing. Windows has no shell; there, a process cannot be paused, and its {@link ExitAgent} ends it.
 */
final class OrphanGuard {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanGuard.class);

    /**
     * The first line is the process to kill, the second says that it has ended. Signals are ignored because Ctrl+C in a
     * terminal goes to all processes that were started there, and the guard must outlive this JVM.
     */
    private static final String SCRIPT = "trap '' HUP INT TERM; read -r pid && { read -r ended || kill -9 $pid; }";

    private final @Nullable Process shell;

    private OrphanGuard(@Nullable Process shell) {
        this.shell = shell;
    }

    /** Starts a guard before its process, so that the process is protected from its first moment. */
    static OrphanGuard start() {
        return new OrphanGuard(Shell.isPresent() ? Shell.start(SCRIPT) : null);
    }

    /** Protects a process. It is killed when this JVM ends before {@link #release()} is called. */
    void protect(Process process) throws IOException {
        protect(process.pid());
    }

    /** Protects the process with this id, or for a negative id that process group. */
    void protect(long pid) throws IOException {
        if (shell != null) {
            write(shell, pid + "\n");
        }
    }

    /** Ends the guard. The process must have ended, because its id may soon belong to another one. */
    void release() {
        if (shell != null) {
            try {
                write(shell, "ended\n");
            } catch (IOException e) {
                LOG.debug("The guard of a process had already ended", e);
            }
        }
    }

    /** Ends a guard whose process could not be started or has ended. */
    void cancel() {
        if (shell != null) {
            shell.destroyForcibly();
        }
    }

    private static void write(Process shell, String line) throws IOException {
        OutputStream pipe = shell.getOutputStream();
        pipe.write(line.getBytes(StandardCharsets.US_ASCII));
        pipe.flush();
    }
}
