package io.tidemark.junit5.internal.runners;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each runner has habits and a report. The report goes to the stream of the process, so {@link Runners} has a JVM of its own. */
@Tag("slow")
class RunnersIT {
    @TempDir
    static Path folder;

    private static String console;

    @BeforeAll
    static void runAll() throws Exception {
        console = consoleOf("all");
    }

    @ParameterizedTest
    @ValueSource(strings = {"engine", "testng", "other-loader"})
    void clusterThatIsBuiltInCodeHasHabitsOnlyDuringATest(String runner) {
        assertThat(part(runner))
                .containsSubsequence("test: distance 2", "tests met a habit", "after: distance 1")
                .containsOnlyOnce("Tidemark: 1 of");
    }

    @ParameterizedTest
    @ValueSource(strings = {"testng", "other-loader"})
    void annotationSparesATest(String runner) {
        assertThat(part(runner)).contains("spared: distance 1", "1 of 2 tests", "No habit applied");
    }

    @Test
    void sessionHasOneReportWithoutTheRepetitions() {
        assertThat(part("jupiter"))
                .containsOnlyOnce("Tidemark: ")
                .containsSubsequence(
                        "1 of 2 tests",
                        "rely on timing or offsets (1)",
                        "@WithoutHabits(Habit.OFFSET_GAPS)",
                        "Declared.counts",
                        "Evidence: file:",
                        "no client met one",
                        "Idle.rests",
                        ".html");
    }

    @Test
    void harmFailsTheTestOrElseTheRun() {
        assertThat(part("testng")).contains("TestNG has failed: false");
        assertThat(part("harm"))
                .contains(
                        "TestNG has failed: true",
                        "JUnit 4 has failed",
                        "session has failed",
                        "scenario: charged twice");
    }

    @Test
    void unknownHabitFailsTheRun() {
        assertThat(part("typo")).contains("session has failed: The habits of a cluster cannot be [wurst]");
    }

    @Test
    void unknownRunnerIsToldThatNoHabitApplied() throws Exception {
        assertThat(console).doesNotContain("told it of no test");
        assertThat(consoleOf("none")).contains("no habit or incident applied", "told it of no test");
    }

    private static String part(String name) {
        return part(console, name);
    }

    static String part(String console, String name) {
        return console.substring(console.indexOf("<" + name + ">"), console.indexOf("</" + name + ">"));
    }

    private static String consoleOf(String runners) throws Exception {
        return consoleOf(folder, "offset-gaps", Runners.class, runners);
    }

    static String consoleOf(Path folder, String manners, Class<?> main, String argument) throws Exception {
        return consoleOf(folder, System.getProperty("java.class.path"), manners, main, argument);
    }

    static String consoleOf(Path folder, String classPath, String manners, Class<?> main, String argument)
            throws Exception {
        Path output = Files.createTempFile(folder, "console", ".txt");
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dtidemark.manners=" + manners,
                "-Dtidemark.evidence.directory=" + folder,
                "-cp",
                classPath,
                main.getName(),
                argument);
        Process jvm = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jvm.waitFor(4, TimeUnit.MINUTES)).as("the JVM has ended").isTrue();
            String text = Files.readString(output, StandardCharsets.ISO_8859_1);
            assertThat(jvm.exitValue()).as(text).isZero();
            return text;
        } finally {
            jvm.destroyForcibly();
        }
    }
}
