package io.tidemark.names;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

/** The error stream of the process. Build tools show it, while Gradle hides {@code System.err} and Surefire may redirect it. */
public final class ProcessConsole {
    private ProcessConsole() {}

    /** Returns a stream that must not be closed. */
    public static PrintStream stream() {
        return new PrintStream(new FileOutputStream(FileDescriptor.err), true, Charset.defaultCharset());
    }
}
