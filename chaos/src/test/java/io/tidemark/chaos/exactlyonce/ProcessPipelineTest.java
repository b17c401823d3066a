package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests how programs start and end. */
@Timeout(120)
class ProcessPipelineTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<Pipeline> started = new ArrayList<>();

    @TempDir
    Path folder;

    /** The program of these tests. Its lock on a file shows that it runs. */
    static final class Program {
        static String java() {
            return Path.of(System.getProperty("java.home"), "bin", "java").toString();
        }

        public static void main(String[] arguments) throws Exception {
            switch (arguments[0]) {
                case "parent" ->
                    new ProcessBuilder(java(), Program.class.getName(), "lock")
                            .inheritIO()
                            .start()
                            .waitFor();
                case "lock" -> {
                    try (FileChannel file =
                            FileChannel.open(Path.of("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                        file.lock();
                        System.out.println("ready");
                        Thread.currentThread().join();
                    }
                }
                case "flood" -> System.out.print("line\n".repeat(100_000) + "x".repeat(1_000_000) + "end");
                default -> System.out.println(arguments[0] + " at " + System.getenv("SERVERS"));
            }
            System.exit(3);
        }
    }

    @AfterEach
    void killAll() {
        started.forEach(Pipeline::kill);
    }

    @Test
    void commandGetsArgumentsAndVariablesAndReportsItsExit() throws Exception {
        ProcessPipeline pipeline = runToExit(Pipeline.command(
                Map.of("CLASSPATH", classPath(), "SERVERS", "localhost:1"),
                Program.java(),
                Program.class.getName(),
                "two words"));

        assertThat(pipeline.lastOutput()).contains("exited with code 3", "two words at localhost:1");
        pipeline.requireRunning();
    }

    @Test
    void onlyTheEndOfLongOutputIsKept() {
        String output = runToExit(Pipeline.process(Program.class, "flood")).lastOutput();

        assertThat(output.length()).isLessThan(110_000);
        assertThat(output).endsWith("end");
    }

    @Test
    void killEndsTheChildrenToo() throws Exception {
        ProcessPipeline pipeline = startUntilReady(command(Program.java(), Program.class.getName(), "parent"));
        assertThat(isLocked()).isTrue();

        pipeline.kill();

        await("the release of the child's lock").atMost(PATIENCE).until(() -> !isLocked());
        assertThat(pipeline.hasEnded()).isFalse();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs setsid")
    void killEndsAProcessWhoseParentExitedAtOnce() throws Exception {
        ProcessPipeline pipeline = startUntilReady(
                command("sh", "-c", "(\"$0\" \"$1\" lock &); read never", Program.java(), Program.class.getName()));

        pipeline.kill();

        assertThat(isLocked()).isFalse();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs setsid")
    void exitOfTheProgramEndsItsChildren() throws Exception {
        runToExit(command("sh", "-c", "(\"$0\" \"$1\" lock &) | read ready", Program.java(), Program.class.getName()));

        assertThat(isLocked()).isFalse();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
    void stopLetsTheChildOfAShellFinishAndPrint() throws Exception {
        String child = "trap 'seq 50000 && echo closed; exit' TERM; echo ready; sleep 100 & wait";
        ProcessPipeline pipeline = startUntilReady(command("sh", "-c", "sh -c \"$0\"; true", child));

        pipeline.stop();

        assertThat(pipeline.lastOutput()).endsWith("closed");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
    void programIsRestartedUnlessThatIsLeftToTheCaller() throws Exception {
        runToExit(command("sh", "-c", "echo run >> once"));
        ProcessPipeline pipeline = start(command("sh", "-c", "echo run >> often; echo broken >&2; exit 7"));

        await("the last restart")
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThatThrownBy(pipeline::requireRunning)
                        .hasMessageContainingAll("5 times in a row", "code 7", "broken"));
        assertThat(Files.readAllLines(folder.resolve("often"))).hasSize(5);
        assertThat(Files.readAllLines(folder.resolve("once"))).hasSize(1);
        assertThat(pipeline.hasEnded()).isFalse();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
    void programThatWasGivenUpFailsItsStop() throws Exception {
        ProcessPipeline pipeline = start(command("sh", "-c", "exit 7"));

        await("the last restart").atMost(PATIENCE).until(pipeline::isGivenUp);

        assertThatThrownBy(pipeline::stop).hasMessageContaining("5 times in a row");
    }

    @Test
    void scriptIsFoundOnThePathOfTheCommandWithoutItsExtension() throws Exception {
        String text = OS.WINDOWS.isCurrentOs() ? "@echo found\r\n" : "#!/bin/sh\necho found\n";
        Path script = Files.writeString(folder.resolve("billing.cmd"), text);
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Pipeline pipeline = Pipeline.command(Map.of("PATH", folder.toString(), "PATHEXT", ".exe;.cmd"), "billing");

        assertThat(runToExit(pipeline).lastOutput()).contains("code 0").endsWith("found");
    }

    @Test
    void commandThatCannotRunFailsAtItsStart() {
        assertThatThrownBy(() -> start(Pipeline.command("node billing.js")))
                .hasMessageContainingAll("Cannot run node billing.js", "PATH", "a string of its own");
        ProcessBuilder elsewhere = new ProcessBuilder(Program.java())
                .directory(folder.resolve("gone").toFile());
        assertThatThrownBy(() -> start(Pipeline.command(elsewhere))).hasMessageContaining("gone does not exist");
        assertThatThrownBy(() -> Pipeline.command()).hasMessageContaining("must begin with a program");
    }

    private Pipeline command(String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("CLASSPATH", classPath());
        return Pipeline.command(builder);
    }

    private static String classPath() throws Exception {
        return Path.of(Program.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
    }

    private ProcessPipeline start(Pipeline pipeline) {
        started.add(pipeline);
        pipeline.start();
        return (ProcessPipeline) pipeline;
    }

    private ProcessPipeline startOnce(Pipeline pipeline) {
        ((ProcessPipeline) pipeline).leaveRestartsToCaller();
        return start(pipeline);
    }

    private ProcessPipeline startUntilReady(Pipeline pipeline) {
        ProcessPipeline process = startOnce(pipeline);
        await("the start").atMost(PATIENCE).until(process::lastOutput, output -> output.endsWith("ready"));
        return process;
    }

    private ProcessPipeline runToExit(Pipeline pipeline) {
        ProcessPipeline process = startOnce(pipeline);
        await("the exit").atMost(PATIENCE).until(process::hasEnded);
        return process;
    }

    private boolean isLocked() throws IOException {
        try (FileChannel file = FileChannel.open(folder.resolve("lock"), StandardOpenOption.WRITE)) {
            return file.tryLock() == null;
        }
    }
}
