package io.tidemark.internal.nodes.backends;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.internal.nodes.backends.process.JvmCommand;
import io.tidemark.internal.nodes.backends.process.JvmProcess;
import io.tidemark.settings.BackendType;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nothing is left of a cluster whose test JVM is killed while a broker is paused. */
@Timeout(180)
public abstract class AbandonedNodesContract {
    private static final String ADDRESS = "address ";
    private static final String READY = "ready";

    private final BackendType type;
    private final Class<?> program;

    protected AbandonedNodesContract(BackendType type) {
        this(type, AbandonedTest.class);
    }

    /** @param program starts a cluster, pauses a broker, calls {@link #waitForever}, and is killed then */
    protected AbandonedNodesContract(BackendType type, Class<?> program) {
        this.type = type;
        this.program = program;
    }

    /** Returns what is left of the cluster in a folder, besides processes and ports. */
    protected List<String> leftOutside(Path folder) {
        return List.of();
    }

    @Test
    void nothingIsLeftWhenAJvmIsKilledWhoseBrokerIsPaused(@TempDir Path folder) throws IOException {
        List<String> lines = new CopyOnWriteArrayList<>();
        JvmProcess test = JvmProcess.start(
                new JvmCommand(
                        "a test",
                        folder,
                        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                                .map(entry -> Path.of(entry).toAbsolutePath())
                                .toList(),
                        optionsOfChild(),
                        program.getName(),
                        List.of(type.toString(), folder.toString())),
                lines::add);
        try {
            await("a cluster with a paused broker")
                    .atMost(120, TimeUnit.SECONDS)
                    .until(() -> lines.contains(READY) || !test.isRunning());
            assertThat(lines).contains(READY);
            List<ProcessHandle> processes =
                    ProcessHandle.of(test.pid()).orElseThrow().descendants().toList();
            List<String> addresses = lines.stream()
                    .filter(line -> line.startsWith(ADDRESS))
                    .map(line -> line.substring(ADDRESS.length()))
                    .toList();
            assertThat(addresses).hasSize(2).allMatch(AbandonedNodesContract::isOpen);

            test.kill();

            await("the end of all nodes").atMost(30, TimeUnit.SECONDS).untilAsserted(() -> {
                assertThat(processes).noneMatch(ProcessHandle::isAlive);
                assertThat(addresses).noneMatch(AbandonedNodesContract::isOpen);
                assertThat(leftOutside(folder)).isEmpty();
            });
        } finally {
            test.kill();
        }
        nextRunDeletesTheFolder(folder);
    }

    private static void nextRunDeletesTheFolder(Path folder) {
        assertThat(folder).isNotEmptyDirectory();
        try (Cluster next =
                Cluster.builder().backend(BackendType.IN_JVM).directory(folder).start()) {
            String own = String.valueOf(next.directory().getFileName());
            await("the deletion of the folder")
                    .atMost(30, TimeUnit.SECONDS)
                    .untilAsserted(() -> assertThat(folder)
                            .isDirectoryNotContaining(
                                    file -> !String.valueOf(file.getFileName()).startsWith(own)));
        }
    }

    /** Passes on the properties that a backend and its engine need. */
    private static List<String> optionsOfChild() {
        List<String> options = new ArrayList<>(List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dtidemark.kafka.jars="
                        + Path.of(System.getProperty("tidemark.kafka.jars", "target/kafka"))
                                .toAbsolutePath()));
        String image = System.getProperty("tidemark.kafka.image");
        if (image != null) {
            options.add("-Dtidemark.kafka.image=" + image);
        }
        return options;
    }

    private static boolean isOpen(String address) {
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    /** Reports the brokers of a cluster to the test, and waits to be killed. */
    protected static void waitForever(Cluster cluster) throws InterruptedException {
        cluster.brokers().forEach(broker -> System.out.println(ADDRESS + broker.address()));
        System.out.println(READY);
        TimeUnit.MINUTES.sleep(3);
    }

    /** Starts a cluster, pauses a broker, and never closes the cluster. */
    static final class AbandonedTest {
        public static void main(String[] arguments) throws InterruptedException {
            Cluster cluster = Cluster.builder()
                    .backend(BackendType.of(arguments[0]))
                    .directory(Path.of(arguments[1]))
                    .brokers(2)
                    .combined(true)
                    .start();
            // Windows cannot pause a process. Its nodes must end all the same.
            if (JvmProcess.canPause()) {
                cluster.broker(2).pause();
            }
            waitForever(cluster);
        }
    }
}
