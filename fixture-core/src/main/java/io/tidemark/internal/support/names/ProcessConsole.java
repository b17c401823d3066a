package io.tidemark.internal.support.names;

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

    /** Returns true if Gradle runs the tests of this JVM. */
    public static boolean isOfGradle() {
        return System.getProperty("org.gradle.test.worker") != null;
    }

    /** Prints to {@code System.err}, or past it if Gradle would hide the line. */
    public static void println(String line) {
        println(System.err, line);
    }

    /** @param err {@code System.err}, as it is or as it was */
    public static void println(PrintStream err, String line) {
        if (isOfGradle()) {
            // In one piece, because other forks print too.
            stream().print(line + System.lineSeparator());
        }
        // A build that shows Gradle's stream would show the line twice. A test that captures the output has set a
        // stream of its own.
        if (!isOfGradle() || !err.getClass().getName().startsWith("org.gradle.")) {
            err.println(line);
        }
    }
}
