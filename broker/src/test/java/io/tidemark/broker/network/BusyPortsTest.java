package io.tidemark.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A socket that is closed late stands for the copy that a new child process has. */
@Timeout(120)
class BusyPortsTest {
    private static final String HOST = "127.0.0.1";

    @Test
    void reservationWaitsForTheLastLock() throws Exception {
        PortReservation last = PortReservation.reserve(HOST, 0);

        assertThat(bindWhileClosing(last, () -> reserve(last.port()))).isEqualTo(last.port());
    }

    @Test
    void reservationWaitsForTheLastListener() throws Exception {
        ServerSocket last = new ServerSocket();
        try (PortReservation free = PortReservation.reserve(HOST, 0)) {
            last.bind(new InetSocketAddress(HOST, free.port()));
        }
        int port = last.getLocalPort();

        assertThat(bindWhileClosing(last, () -> reserve(port))).isEqualTo(port);
    }

    @Test
    void listenerWaitsForTheLastListener() throws Exception {
        NodeServerChannel next = new NodeServerChannel();
        try (PortReservation reserved = PortReservation.reserve(HOST, 0)) {
            InetSocketAddress address = new InetSocketAddress(HOST, reserved.port());
            ServerSocket last = new ServerSocket();
            last.bind(address);

            int port = bindWhileClosing(last, () -> {
                next.doBind(address);
                return next.localAddress().getPort();
            });

            assertThat(port).isEqualTo(reserved.port());
        } finally {
            next.unsafe().closeForcibly();
        }
    }

    private static int reserve(int port) throws Exception {
        try (PortReservation reservation = PortReservation.reserve(HOST, port)) {
            return reservation.port();
        }
    }

    private static int bindWhileClosing(Closeable last, Callable<Integer> bind) throws Exception {
        FutureTask<Integer> port = new FutureTask<>(bind);
        Thread thread = new Thread(port);
        thread.start();
        try (last) {
            await("the first refusal").until(() -> port.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        }
        return port.get();
    }
}
