package io.tidemark.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How the program ends. */
@Timeout(120)
class StandaloneStopIT {
    private static final int EXITED_BY_SIGTERM = 128 + 15;

    @TempDir
    Path folder;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
    void leavesNothingAfterSigterm() throws Exception {
        try (StandaloneProcess program = StandaloneProcess.start(folder, "--brokers", "2")) {
            program.awaitBootstrapServers();
            assertThat(folder).isNotEmptyDirectory();

            program.terminate();

            assertThat(program.awaitExit()).isEqualTo(EXITED_BY_SIGTERM);
            assertThat(folder).isEmptyDirectory();
            // Newer JVMs warn of methods that Netty uses.
            assertThat(program.errors().lines()).allMatch(line -> line.startsWith("WARNING: "));
        }
    }

    @Test
    void stopsWithItsInputOnRequest() throws Exception {
        try (StandaloneProcess program = StandaloneProcess.start(folder, "--stop-with-input")) {
            program.awaitBootstrapServers();

            program.endInput();

            assertThat(program.awaitExit()).isZero();
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void explainsAnInvalidCommandLine() throws IOException, InterruptedException {
        try (StandaloneProcess program = StandaloneProcess.start(folder, "--brokers", "many")) {
            assertThat(program.awaitExit()).isEqualTo(2);
            assertThat(program.errors())
                    .startsWith("Option --brokers has the value [many]; expected a whole number")
                    .contains("Usage: java -jar tidemark.jar");
        }
    }

    @Test
    void explainsWhyTheClusterDoesNotStart() throws IOException, InterruptedException {
        try (StandaloneProcess program = StandaloneProcess.start(folder, "--http-host", "no.such.host.invalid")) {
            assertThat(program.awaitExit()).isEqualTo(1);
            assertThat(program.errors()).contains("cannot receive HTTP requests at [no.such.host.invalid:0]");
            assertThat(folder).isEmptyDirectory();
        }
    }
}
