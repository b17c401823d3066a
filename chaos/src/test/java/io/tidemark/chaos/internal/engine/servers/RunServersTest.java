package io.tidemark.chaos.internal.engine.servers;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunServersTest {
    private final RunServers run = new RunServers();
    private final List<ProcessHandle> processes = new ArrayList<>();

    /** Prints its process id and its port. With an argument, it leaves that to a child, and ends. */
    public static final class Server {
        public static void main(String[] arguments) throws Exception {
            if (arguments.length > 0) {
                System.out.println(start().inputReader().readLine());
                return;
            }
            try (ServerSocket socket = listen()) {
                System.out.println(ProcessHandle.current().pid() + " " + socket.getLocalPort());
                socket.setSoTimeout(120_000);
                socket.accept();
            }
        }

        static ServerSocket listen() throws IOException {
            return new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        }

        static Process start(String... arguments) throws IOException {
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    Server.class.getName()));
            command.addAll(List.of(arguments));
            return new ProcessBuilder(command).start();
        }
    }

    @AfterEach
    void endProcesses() {
        processes.forEach(ProcessHandle::destroyForcibly);
    }

    private InetSocketAddress addressOf(Process server) throws IOException {
        String[] words = server.inputReader().readLine().split(" ", -1);
        processes.add(ProcessHandle.of(Long.parseLong(words[0])).orElseThrow());
        return InetSocketAddress.createUnresolved("localhost", Integer.parseInt(words[1]));
    }

    @Test
    void serverInThisJvmBelongsToTheRunOnlyOnThisMachine() throws IOException {
        try (ServerSocket server = Server.listen();
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket accepted = server.accept()) {
            assertThat(run.isInProcess((InetSocketAddress) client.getRemoteSocketAddress()))
                    .isTrue();
            assertThat(run.serves(accepted.getPort())).isTrue();
            assertThat(run.isInProcess(InetSocketAddress.createUnresolved("db.invalid", server.getLocalPort())))
                    .isFalse();
        }
    }

    @Test
    void serverInAChildProcessBelongsToTheRun() throws IOException {
        assertThat(run.isInProcess(addressOf(Server.start()))).isTrue();
    }

    @Test
    void detachedServerBelongsToTheRunOnlyWhileThisJvmLocksItsDataFolder(@TempDir Path data) throws Exception {
        Process launcher = Server.start("detached");
        InetSocketAddress address = addressOf(launcher);
        launcher.waitFor();
        Files.writeString(data.resolve("postmaster.pid"), processes.get(0).pid() + "\n" + data + "\n");
        assertThat(run.isInProcess(address)).isFalse();

        try (FileChannel file = FileChannel.open(data.resolve("epg-lock"), CREATE, WRITE)) {
            file.lock();

            assertThat(run.isInProcess(address)).isTrue();
        }
    }
}
