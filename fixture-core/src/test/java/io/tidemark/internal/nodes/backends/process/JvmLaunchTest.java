package io.tidemark.internal.nodes.backends.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every system runs the way of Windows, which has no signals, and those with signals also their own. */
@Timeout(120)
class JvmLaunchTest {
    private static final List<String> TEXTS = List.of(
            "{\"amt\": 30}",
            "",
            "two words",
            "C:\\new\\table\\",
            "it's",
            "#1",
            "@file",
            "a\tb",
            "one\r\ntwo",
            "%PATH%");

    @TempDir
    Path folder;

    private final List<JvmLaunch> launches = new ArrayList<>();

    static Stream<Boolean> hasSignals() {
        return Stream.of(false, ProcessHandle.current().supportsNormalTermination())
                .distinct();
    }

    @AfterEach
    void killAll() {
        for (JvmLaunch launch : launches) {
            launch.process().destroyForcibly();
            launch.awaitExit();
        }
    }

    private JvmLaunch start(JvmCommand command, boolean hasSignals) throws IOException {
        JvmLaunch launch = JvmLaunch.start(command, JvmCommand.JVM_VARIABLES, hasSignals);
        launches.add(launch);
        return launch;
    }

    private static JvmCommand command(Path folder, Class<?> program, List<String> arguments) {
        return new JvmCommand(
                "the program",
                folder,
                JvmProcessTest.classPath(),
                List.of("-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                program.getName(),
                arguments);
    }

    @ParameterizedTest
    @MethodSource("hasSignals")
    void aTerminatedJvmRunsItsShutdownHooks(boolean hasSignals) throws IOException {
        JvmLaunch launch = start(command(folder, Server.class, List.of()), hasSignals);
        BufferedReader output = launch.process().inputReader();
        assertThat(output.readLine()).isEqualTo("started");

        launch.terminate();

        assertThat(output.lines()).containsExactly("flushed");
        assertThat(launch.awaitExit()).isEqualTo(143);
    }

    @ParameterizedTest
    @MethodSource("hasSignals")
    void argumentsArriveUnchangedBehindAClassPathThatNoCommandLineHolds(boolean hasSignals) throws IOException {
        List<Path> jars = IntStream.range(0, 1_000)
                .mapToObj(number -> folder.resolve("my libraries").resolve("l".repeat(120) + number + ".jar"))
                .toList();

        JvmLaunch launch = start(command(folder, Echo.class, TEXTS).withClassPath(jars), hasSignals);

        assertThat(launch.process().inputReader().lines())
                .containsExactlyElementsOf(TEXTS.stream()
                        .map(text -> URLEncoder.encode(text, UTF_8))
                        .toList());
        assertThat(launch.awaitExit()).isZero();
    }

    @Test
    void theFilesOfAStartAreDeletedAfterTheExit() throws IOException {
        JvmLaunch launch = start(command(folder, AgentFinder.class, List.of()), false);
        Path agent = Path.of(launch.process().inputReader().readLine());
        assertThat(agent).isRegularFile();

        launch.awaitExit();

        assertThat(agent.getParent()).doesNotExist();
    }

    @Test
    void withoutSignalsAJvmEndsWithTheOneThatHasStartedIt() throws IOException {
        JvmCommand command = command(folder, Parent.class, List.of()).withOptions("-Djava.io.tmpdir=" + folder);
        JvmLaunch parent = start(command, false);
        long pid = Long.parseLong(parent.process().inputReader().readLine());
        ProcessHandle child = ProcessHandle.of(pid).orElseThrow();

        try {
            parent.process().destroyForcibly();

            await("end of the child").atMost(Duration.ofSeconds(40)).until(() -> !child.isAlive());
        } finally {
            child.destroyForcibly();
        }
    }

    static final class Server {
        public static void main(String[] arguments) throws InterruptedException {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("flushed")));
            System.out.println("started");
            new CountDownLatch(1).await();
        }
    }

    static final class Echo {
        public static void main(String[] arguments) {
            for (String argument : arguments) {
                System.out.println(URLEncoder.encode(argument, UTF_8));
            }
        }
    }

    /** Prints the jar of its agent. */
    static final class AgentFinder {
        public static void main(String[] arguments) {
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(option -> option.startsWith("-javaagent:"))
                    .forEach(option -> System.out.println(option.substring(11, option.indexOf('='))));
        }
    }

    /** Starts a {@link Server}, and prints its id when it runs. */
    static final class Parent {
        public static void main(String[] arguments) throws IOException {
            JvmLaunch child =
                    JvmLaunch.start(command(Path.of("").toAbsolutePath(), Server.class, List.of()), List.of(), false);
            child.process().inputReader().readLine();
            System.out.println(child.process().pid());
            child.awaitExit();
        }
    }
}
