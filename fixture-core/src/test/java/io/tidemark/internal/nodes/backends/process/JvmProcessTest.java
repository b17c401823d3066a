package io.tidemark.internal.nodes.backends.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class JvmProcessTest {
    /** For JVMs that start on a busy machine. */
    private static final Duration SOON = Duration.ofSeconds(40);

    private static final int PAUSES = 20;

    /** A running {@link Writer} writes several times meanwhile. */
    private static final long WRITES_MS = 20;

    @TempDir
    Path folder;

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final List<JvmProcess> started = new CopyOnWriteArrayList<>();

    @AfterEach
    void killAll() {
        started.forEach(JvmProcess::kill);
    }

    private JvmProcess start(Class<?> program, String... arguments) {
        JvmProcess process = JvmProcess.start(command(folder, program, arguments), lines::add);
        started.add(process);
        return process;
    }

    /** Returns the class path of this JVM. */
    static List<Path> classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .toList();
    }

    private static JvmCommand command(Path folder, Class<?> program, String... arguments) {
        return new JvmCommand(
                "node 7",
                folder,
                classPath(),
                List.of("-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                program.getName(),
                List.of(arguments));
    }

    @Test
    void runsAProgramInItsFolderWithItsArguments() throws Exception {
        JvmProcess process = start(Clerk.class, "first", "second");

        assertThat(process.exit().get(40, TimeUnit.SECONDS)).isEqualTo(3);
        assertThat(lines).containsExactly("first in " + folder.toRealPath(), "second in " + folder.toRealPath());
        assertThat(process.lastLines()).isEqualTo(lines);
        assertThat(process.isRunning()).isFalse();
    }

    @Test
    void aFailedStartNamesTheNodeAndItsExitCodeAndItsLastLines() {
        JvmProcess process = start(Clerk.class, "No disk left");

        assertThatThrownBy(process.failAtExit(new CompletableFuture<Void>())::join)
                .hasMessageContainingAll("node 7", "code 3", "No disk left in ");
    }

    @Test
    void aResultThatIsCompleteStaysSo() {
        JvmProcess process = start(Clerk.class, "Goodbye");
        CompletableFuture<String> result = process.failAtExit(CompletableFuture.completedFuture("started"));

        process.exit().join();

        assertThat(result).isCompletedWithValue("started");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only /proc shows when all threads have stopped")
    void aPausedProcessDoesNothingUntilItIsResumed() throws Exception {
        Path written = Files.createFile(folder.resolve("written"));
        JvmProcess process = start(Writer.class, written.toString());
        for (int round = 0; round < PAUSES; round++) {
            long before = Files.size(written);
            await("next write").atMost(SOON).until(() -> Files.size(written) != before);

            process.pause();
            long paused = Files.size(written);
            TimeUnit.MILLISECONDS.sleep(WRITES_MS);

            assertThat(Files.size(written)).isEqualTo(paused);
            process.resume();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP")
    void killsAPausedProcess() throws IOException {
        Path written = Files.createFile(folder.resolve("written"));
        JvmProcess process = start(Writer.class, written.toString());
        process.pause();

        process.kill();

        assertThat(process.isRunning()).isFalse();
        assertThat(ProcessHandle.of(process.pid())).isEmpty();
        process.resume(); // has no effect
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP")
    void aPausedProcessEndsWithTheJvmThatHasStartedIt() throws Exception {
        Path written = Files.createFile(folder.resolve("written"));
        JvmProcess parent = start(Parent.class, written.toString());
        await("id of the child").atMost(SOON).until(() -> !lines.isEmpty());
        ProcessHandle child = ProcessHandle.of(Long.parseLong(lines.get(0))).orElseThrow();

        try {
            parent.kill();

            await("end of the child").atMost(SOON).until(() -> !child.isAlive());
        } finally {
            child.destroyForcibly();
        }
    }

    /** Prints its arguments and the working directory, and exits with an error. */
    static final class Clerk {
        public static void main(String[] arguments) {
            for (String argument : arguments) {
                System.out.println(argument + " in " + Path.of("").toAbsolutePath());
            }
            System.exit(3);
        }
    }

    /** Writes a file and empties it again, all the time. Each write is one system call of about a millisecond. */
    static final class Writer {
        public static void main(String[] arguments) throws Exception {
            ByteBuffer content = ByteBuffer.allocateDirect(4 << 20);
            try (var file = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
                while (true) {
                    file.write(content.rewind(), 0);
                    file.truncate(0);
                }
            }
        }
    }

    /** Starts and pauses another process, and prints its id. */
    static final class Parent {
        public static void main(String[] arguments) throws Exception {
            JvmProcess child =
                    JvmProcess.start(command(Path.of("").toAbsolutePath(), Writer.class, arguments), line -> {});
            while (Files.size(Path.of(arguments[0])) == 0) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
            child.pause();
            System.out.println(child.pid());
            TimeUnit.MINUTES.sleep(1);
        }
    }
}
