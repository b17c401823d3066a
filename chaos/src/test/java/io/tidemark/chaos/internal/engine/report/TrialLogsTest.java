package io.tidemark.chaos.internal.engine.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.internal.content.secrets.Secrets;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialLogsTest {
    @TempDir
    Path folder;

    private TrialLogs logs;
    private PrintStream out;

    @BeforeEach
    void open() throws IOException {
        Files.writeString(folder.resolve("07-of-an-earlier-run.log"), "old");
        logs = new TrialLogs(folder, () -> new Secrets(List.of("madeUpSecret")).andKnown());
        out = new PrintStream(logs, false, UTF_8);
    }

    @Test
    void eachTrialHasItsFileWithoutSecrets() {
        out.println("password=hunter2hunter2");
        logs.begin("a silent trial");
        logs.begin("an error of POST ../../a");
        out.print("\u001b[31mlogin with made");
        logs.save();
        out.print("UpSecret");
        logs.close();

        assertThat(logs.links()).containsOnlyKeys("before the trials", "an error of POST ../../a");
        assertThat(folder.toFile().list()).hasSize(2);
        assertThat(log("before the trials")).content().startsWith("password=hidden");
        assertThat(log("an error of POST ../../a")).hasParentRaw(folder).hasContent("login with hidden");
    }

    @Test
    void aValueIsAlsoHiddenWhereItWasWrittenBeforeItWasKnown() {
        String value = "madeUp-" + UUID.randomUUID();
        out.println("trying " + value);
        logs.begin("next");
        assertThat(log("before the trials")).content().contains(value);

        out.println("refused apiKey=" + value);
        logs.close();

        assertThat(log("before the trials")).hasContent("trying hidden");
    }

    @Test
    void floodEndsWithItsTrial() {
        out.write(new byte[TrialLogs.MOST_BYTES + 1], 0, TrialLogs.MOST_BYTES + 1);
        out.println("more");
        logs.begin("next");
        out.println("again");

        assertThat(log("before the trials")).content().contains("left out").doesNotContain("more");
        assertThat(log("next")).hasContent("again");
    }

    @Test
    void quotesOnlyAnExceptionWithAStackTrace() {
        out.println("handler = LogAndFailException");
        assertThat(logs.firstException()).isEmpty();
        logs.begin("in this JVM");
        new SQLException("refused").printStackTrace(out);
        assertThat(logs.firstException()).contains("java.sql.SQLException: refused");
        logs.begin("after a warning");
        out.println("WARN SQL Error: 0, SQLState: 08006");
        new SQLException("refused").printStackTrace(out);
        assertThat(logs.firstException()).contains("java.sql.SQLException: refused");

        logs.begin("in a process");
        out.println("node: Error: read ECONNRESET\nnode:     at TCP.onStreamRead");
        assertThat(logs.firstException()).contains("Error: read ECONNRESET");
    }

    private Path log(String trial) {
        return folder.resolveSibling(logs.links().get(trial));
    }
}
