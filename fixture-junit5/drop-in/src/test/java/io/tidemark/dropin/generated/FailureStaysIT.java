package io.tidemark.dropin.generated;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.network.PortReservation;
import io.tidemark.dropin.generated.BrokenSuite.Layout;
import io.tidemark.dropin.generated.BrokenSuite.Mistake;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A test that fails without an option of the run also fails with it, and with its own error. Each option has a JVM of its own. */
class FailureStaysIT {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    Path folder;

    enum Option {
        NONE("", ""),
        INCIDENTS("incidents have hit", "tidemark.chaos=unanswered,refused"),
        HABITS("tests met a habit", "tidemark.manners=worst,-empty-polls,-late-answers"),
        NEAR_MISSES("", "tidemark.near.misses=fail " + BillingBase.ACKS + "=1"),
        REPLAYS("Tidemark replays", "tidemark.replay=true tidemark.replay.faults=rebalance");

        /** What the console has only if the option was in force. */
        private final String trace;

        private final String settings;

        Option(String trace, String settings) {
            this.trace = trace;
            this.settings = settings;
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void brokenTestFailsInEachLayout(Option option) throws Exception {
        assertAllFail(BrokenSuite.diagonal(), option);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void brokenTestFailsWithEachMistakeInEachLayout(Option option) throws Exception {
        assertAllFail(BrokenSuite.all(), option);
    }

    /** A test that passes is skipped there, because the backend cannot do what the option needs. */
    @ParameterizedTest
    @EnumSource(names = {"HABITS", "NEAR_MISSES"})
    @Tag("slow")
    void brokenTestFailsOnABackendWithoutTheOption(Option option) throws Exception {
        List<BrokenSuite> suites = Stream.of(Mistake.ASSERTION, Mistake.SOFT_ASSERTION)
                .map(mistake -> new BrokenSuite(Layout.PLAIN, mistake))
                .toList();

        run(suites, option.settings + " tidemark.backend=running");

        suites.forEach(this::assertHasFailed);
    }

    private void assertAllFail(List<BrokenSuite> suites, Option option) throws Exception {
        String console = run(suites, option.settings);

        suites.forEach(this::assertHasFailed);
        assertThat(console).contains(option.trace);
        if (option == Option.INCIDENTS) {
            assertThat(suites)
                    .allSatisfy(suite -> assertThat(resultOf(suite)).content().contains("The incident ["));
        }
    }

    private void assertHasFailed(BrokenSuite suite) {
        assertThat(resultOf(suite))
                .content()
                .as(suite.className())
                .startsWith("FAILED")
                .contains(BrokenSuite.ERROR);
    }

    private Path resultOf(BrokenSuite suite) {
        return folder.resolve(suite.className());
    }

    /** Returns the console. */
    private String run(List<BrokenSuite> suites, String settings) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:ReservedCodeCacheSize=200m",
                "-Dtidemark.evidence.directory=" + folder.resolve("evidence")));
        Stream.of(settings.split(" ")).filter(each -> !each.isEmpty()).forEach(each -> command.add("-D" + each));
        command.addAll(List.of(SuiteRunner.class.getName(), folder.toString()));
        suites.forEach(suite -> command.add(suite.className()));
        Path output = folder.resolve("console.txt");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("CLASSPATH", compile(suites) + File.pathSeparator + CLASS_PATH);
        Process jvm = builder.start();
        try {
            assertThat(jvm.waitFor(20, TimeUnit.MINUTES))
                    .as("the JVM has ended")
                    .isTrue();
            String console = Files.readString(output, ISO_8859_1);
            assertThat(jvm.exitValue()).as(console).isZero();
            return console;
        } finally {
            jvm.destroyForcibly();
        }
    }

    private Path compile(List<BrokenSuite> suites) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("test-classes"));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", CLASS_PATH, "-d", classes.toString()));
        for (BrokenSuite suite : suites) {
            arguments.add(Files.writeString(classes.resolve(suite.className() + ".java"), suite.source(freePort()))
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        return classes;
    }

    /** Returns a port below the ephemeral range, so that no client takes it in the meantime. */
    private static int freePort() throws IOException {
        try (PortReservation reservation = PortReservation.reserve("localhost", 0)) {
            return reservation.port();
        }
    }
}
