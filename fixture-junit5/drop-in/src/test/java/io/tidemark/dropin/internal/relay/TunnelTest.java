package io.tidemark.dropin.internal.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.network.PortReservation;
import io.tidemark.internal.support.waiting.Wait;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TunnelTest {
    private final InetAddress host = InetAddress.getByName("127.0.0.1");
    private final Pipe there = Pipe.open();
    private final Pipe back = Pipe.open();
    private final Tunnel near = start(back, there);
    private final ServerSocket broker = new ServerSocket(0, 10, host);
    private final PortReservation alias = PortReservation.reserve("127.0.0.1", 0);

    TunnelTest() throws IOException {
        start(there, back);
        route(Map.of(alias.port(), broker.getLocalPort()));
    }

    @AfterEach
    void leavesNoThread() {
        Stream.<Closeable>of(there.sink(), broker, alias).forEach(Tunnel::close);

        assertThat(Wait.upTo(30_000, "the end of the threads")
                        .until(() -> Thread.getAllStackTraces().keySet().stream()
                                .noneMatch(thread -> thread.getName().equals("tidemark-relay"))))
                .isTrue();
    }

    @Test
    void stuckConnectionLosesNothingAndHoldsUpNoOther() throws Exception {
        byte[] much = new byte[20_000_000];
        new Random(1).nextBytes(much);
        try (Socket stuck = connect();
                Socket ofStuck = broker.accept();
                Socket other = connect();
                Socket ofOther = broker.accept()) {
            Tunnel.inThread(() -> {
                try (OutputStream out = stuck.getOutputStream()) {
                    out.write(much);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            for (int i = 0; i < 256; i++) {
                other.getOutputStream().write(i);
                ofOther.getOutputStream().write(ofOther.getInputStream().read());
                assertThat(other.getInputStream().read()).isEqualTo(i);
            }

            assertThat(Arrays.mismatch(ofStuck.getInputStream().readAllBytes(), much))
                    .isEqualTo(-1);
        }
    }

    @Test
    void portRefusesWhileItHasNoRoute() throws Exception {
        route(Map.of());
        assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);

        route(Map.of(alias.port(), broker.getLocalPort()));
        try (Socket client = connect()) {
            broker.accept().close();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void connectionEndsIfTheBrokerRefusesIt() throws Exception {
        try (PortReservation closed = PortReservation.reserve("127.0.0.1", 0)) {
            route(Map.of(alias.port(), closed.port()));
            try (Socket client = connect()) {
                assertThat(client.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void connectionsEndWithTheStreams() throws Exception {
        try (Socket client = connect();
                Socket served = broker.accept()) {
            there.sink().close();

            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(served.getInputStream().read()).isEqualTo(-1);
        }
    }

    private Socket connect() throws IOException {
        return new Socket(host, alias.port());
    }

    private void route(Map<Integer, Integer> routes) {
        near.route(routes);
        assertThat(Wait.upTo(30_000, "the routes").until(near::isRouted)).isTrue();
    }

    private Tunnel start(Pipe in, Pipe out) {
        Tunnel tunnel = new Tunnel(Channels.newInputStream(in.source()), Channels.newOutputStream(out.sink()), host);
        Tunnel.inThread(tunnel);
        return tunnel;
    }
}
