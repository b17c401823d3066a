package io.tidemark.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.network.PortReservation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The class name, the arguments and the printed line of the broker's program. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MainArgumentsIT {
    private final List<Process> processes = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void end() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void optionsOfAClusterTakeEffect() throws Exception {
        String line =
                firstLine("--brokers 2 --port 0 --release-version 4.0 --feature transaction.version=1".split(" "));

        assertThat(line).startsWith("Tidemark cluster of 2 brokers serves ");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", line.substring(line.lastIndexOf(' ') + 1)))) {
            Map<String, FinalizedVersionRange> features =
                    admin.describeFeatures().featureMetadata().get().finalizedFeatures();
            assertThat(features.get("metadata.version").maxVersionLevel()).isEqualTo((short) 25);
            assertThat(features.get("transaction.version").maxVersionLevel()).isEqualTo((short) 1);
        }
    }

    /** A free port could be taken before the program starts, so this test names one that it holds. */
    @Test
    void portIsTheOneOfTheFirstBroker() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(firstLine("--brokers", "1", "--port", String.valueOf(taken.getLocalPort())))
                    .contains("Failed to start", "127.0.0.1:" + taken.getLocalPort());
        }
    }

    @Test
    void propertiesFileStartsANode() throws IOException {
        try (PortReservation controller = PortReservation.reserve("127.0.0.1", 0)) {
            Path file = Files.write(
                    folder.resolve("server.properties"),
                    List.of(
                            "node.id=7",
                            "process.roles=broker,controller",
                            "listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:" + controller.port(),
                            "controller.listener.names=CONTROLLER",
                            "controller.quorum.voters=7@127.0.0.1:" + controller.port(),
                            "log.dirs=" + folder.resolve("data").toString().replace('\\', '/')));

            assertThat(firstLine(file.toString())).startsWith("Tidemark node 7 serves PLAINTEXT://127.0.0.1:");
        }
    }

    /** Starts the program, and returns its first line, or its errors if it ends without one. */
    private String firstLine(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                "io.tidemark.broker.Main"));
        command.addAll(List.of(arguments));
        Path errors = folder.resolve("errors");
        Process process =
                new ProcessBuilder(command).redirectError(errors.toFile()).start();
        processes.add(process);
        String line = process.inputReader(UTF_8).readLine();
        return line == null ? new String(Files.readAllBytes(errors), UTF_8) : line;
    }
}
