package io.tidemark.chaos.internal.suite.report;

import io.tidemark.internal.support.names.ProcessConsole;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Brings a report to the console and to a file. */
public final class ReportOutput {
    private ReportOutput() {}

    /** Returns the stream that the user of a build tool sees. It must not be closed. */
    public static PrintStream console() {
        // Surefire 2 writes the stream of the process to a dump file. Surefire 3 has moved this class.
        boolean isSurefire2 =
                ClassLoader.getSystemResource("org/apache/maven/surefire/report/RunListener.class") != null;
        return isSurefire2 ? System.err : ProcessConsole.stream();
    }

    public static void print(String text) {
        console().print(("\n" + text + "\n").replace("\n", System.lineSeparator()));
    }

    static Path page(Path folder, int number) {
        return folder.resolve(number == 1 ? "report.html" : "report-" + number + ".html");
    }

    /** Creates a page beside those of other JVMs and earlier runs. */
    static Path newPageIn(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (int number = 1; ; number++) {
            try {
                return Files.createFile(page(folder, number));
            } catch (FileAlreadyExistsException e) {
                // The next number may be free.
            }
        }
    }

    /** Returns the address of the file. */
    static URI write(Path file, String page) throws IOException {
        // Unlike writeString, this accepts half a surrogate pair.
        return Files.write(file, page.getBytes(StandardCharsets.UTF_8)).toUri();
    }
}
