package io.tidemark.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PortReservationTest {
    private static final String HOST = "127.0.0.1";

    private final Queue<Closeable> opened = new ConcurrentLinkedQueue<>();

    @AfterEach
    void closeAll() throws IOException {
        for (Closeable closeable : opened) {
            closeable.close();
        }
    }

    private <T extends Closeable> T closedLater(T closeable) {
        opened.add(closeable);
        return closeable;
    }

    /** Reserves a port, and begins the search at the given one. */
    private int reserveFrom(int port) throws IOException {
        return closedLater(PortReservation.reserveFrom(InetAddress.getByName(HOST), port - PortReservation.FIRST_PORT))
                .port();
    }

    @Test
    void aListenerBindsTheReservedPortWithoutSharingIt() throws IOException {
        int port = closedLater(PortReservation.reserve(HOST, 0)).port();
        await("a closed port")
                .untilAsserted(() ->
                        assertThatThrownBy(() -> new Socket(HOST, port).close()).isInstanceOf(ConnectException.class));
        ServerSocket listener = closedLater(new ServerSocket());
        listener.setReuseAddress(false);

        listener.bind(new InetSocketAddress(HOST, port));

        assertThat(closedLater(new Socket(HOST, port)).isConnected()).isTrue();
    }

    @Test
    void reservationsThatBeginAtTheSamePortInParallelGetDifferentOnesBelowTheEphemeralPorts() throws Exception {
        Callable<Integer> reservation = () -> reserveFrom(29_900);
        ExecutorService threads = Executors.newFixedThreadPool(8);
        Queue<Integer> ports = new ConcurrentLinkedQueue<>();
        try {
            for (Future<Integer> port : threads.invokeAll(
                    Stream.generate(() -> reservation).limit(400).toList())) {
                ports.add(port.get());
            }
        } finally {
            threads.shutdown();
        }

        assertThat(ports).hasSize(400).doesNotHaveDuplicates().allMatch(port -> port >= 20_000 && port < 30_000);
    }

    @Test
    void anotherProcessGetsAReservedPortOnlyAfterItsRelease() throws Exception {
        PortReservation reservation = closedLater(PortReservation.reserve(HOST, 0));

        assertThat(reserveInAnotherProcess(reservation.port()))
                .contains("Port [" + HOST + ":" + reservation.port() + "] is not available");
        reservation.close();
        assertThat(reserveInAnotherProcess(reservation.port())).isEqualTo("reserved");
    }

    @Test
    void skipsAPortAtWhichAnotherProgramListensOnAllAddresses() throws IOException {
        int taken;
        try (PortReservation free = PortReservation.reserve(HOST, 0)) {
            taken = closedLater(new ServerSocket(free.port())).getLocalPort();
        }

        assertThat(reserveFrom(taken)).isNotEqualTo(taken);
    }

    @Test
    void refusesAFixedPortAtWhichAnotherProgramListensOnAllAddresses() throws IOException {
        ServerSocket other;
        try (PortReservation free = PortReservation.reserve(HOST, 0)) {
            other = closedLater(new ServerSocket(free.port()));
        }
        int port = other.getLocalPort();

        assertThatThrownBy(() -> closedLater(PortReservation.reserve(HOST, port)))
                .hasMessageStartingWith("Port [" + HOST + ":" + port + "] is not available");

        other.close();
        assertThat(closedLater(PortReservation.reserve(HOST, port)).port()).isEqualTo(port);
    }

    @Test
    void skipsTheFixedPortOfMongoDb() throws IOException {
        assertThat(reserveFrom(27_017)).isNotEqualTo(27_017);
    }

    @Test
    void aFixedPortIsAvailableWhileAConnectionOfItsLastListenerRemains() throws IOException {
        int port;
        try (PortReservation first = PortReservation.reserve(HOST, 0);
                ServerSocket listener = new ServerSocket(first.port(), 1, InetAddress.getByName(HOST))) {
            port = first.port();
            closedLater(new Socket(HOST, port));
            listener.accept().close();
        }

        assertThat(closedLater(PortReservation.reserve(HOST, port)).port()).isEqualTo(port);
    }

    private static String reserveInAnotherProcess(int port) throws Exception {
        Process process = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Other.class.getName(),
                        Integer.toString(port)))
                .start();
        String answer = process.inputReader().readLine();
        process.waitFor();
        return answer;
    }

    static final class Other {
        public static void main(String[] arguments) {
            try {
                PortReservation.reserve(HOST, Integer.parseInt(arguments[0])).close();
                System.out.println("reserved");
            } catch (IOException e) {
                System.out.println(e.getMessage());
            }
        }
    }
}
