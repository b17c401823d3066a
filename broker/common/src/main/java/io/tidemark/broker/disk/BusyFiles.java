package io.tidemark.broker.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;

/**
 * Repeats a rename, deletion or truncation that the file system refuses. NTFS does so while someone else has the file
 * open, for example a virus scanner, or a test that reads the segments of a broker.
 */
public final class BusyFiles {
    private static final int PAUSE_MS = 5;
    private static final int PATIENCE_MS = 2_000;

    private BusyFiles() {}

    /** A change of a file or a folder that has no effect if it fails. */
    @FunctionalInterface
    public interface Change {
        void run() throws IOException;
    }

    /** Makes a change. Throws the last refusal after about two seconds or an interrupt, and other failures at once. */
    public static void retry(Change change) throws IOException {
        for (int waitedMs = 0; ; waitedMs += PAUSE_MS) {
            try {
                change.run();
                return;
            } catch (IOException e) {
                if (!mayBeRefusal(e) || waitedMs >= PATIENCE_MS || !pause()) {
                    throw e;
                }
            }
        }
    }

    /**
     * A sharing violation and a refused truncation have no exception type of their own, and their text is in the user's
     * language. A deleted file may stay in its folder until it is closed.
     */
    private static boolean mayBeRefusal(IOException failure) {
        return failure instanceof AccessDeniedException
                || failure instanceof DirectoryNotEmptyException
                || failure.getClass() == FileSystemException.class
                || failure.getClass() == IOException.class;
    }

    private static boolean pause() {
        try {
            Thread.sleep(PAUSE_MS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
