package io.tidemark.internal.nodes.backends.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.MessageReader;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ControlListenerTest {
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final List<String> refusals = Collections.synchronizedList(new ArrayList<>());

    @Test
    void acceptsTheFirstConnectionWithTheToken() throws Exception {
        try (ControlListener listener = new ControlListener(LOOPBACK, "secret", refusals::add)) {
            CompletableFuture<ControlSocket> accepted = CompletableFuture.supplyAsync(() -> {
                try {
                    return listener.accept();
                } catch (IOException e) {
                    throw new CompletionException(e);
                }
            });
            closed(listener.port());
            oversized(listener.port());
            try (ControlSocket wrong = connect(listener.port(), "Secret")) {
                assertThat(wrong.receive(1)).as("answer to a wrong token").isNull();
            }
            assertThat(accepted).isNotDone();

            try (ControlSocket right = connect(listener.port(), "secret");
                    ControlSocket node = accepted.get(30, TimeUnit.SECONDS)) {
                right.send(FrameType.ANSWER.frame(42));
                MessageReader received = node.receive(ControlSocket.MAX_FRAME_BYTES);

                assertThat(FrameType.of(received)).isEqualTo(FrameType.ANSWER);
                assertThat(received.readLong("id")).isEqualTo(42);
            }
        }
        assertThat(refusals).hasSize(3);
        assertThat(refusals.get(0)).contains("closed without a token");
        assertThat(refusals.get(1)).contains("[1000000] bytes; expected at most 256");
        assertThat(refusals.get(2)).contains("its token is wrong");
    }

    private static ControlSocket connect(int port, String token) throws IOException {
        return ControlSocket.greet(new Socket(InetAddress.getLoopbackAddress(), port), token);
    }

    private static void closed(int port) throws IOException {
        new Socket(InetAddress.getLoopbackAddress(), port).close();
    }

    private static void oversized(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            new DataOutputStream(socket.getOutputStream()).writeInt(1_000_000);
            assertThat(socket.getInputStream().read())
                    .as("answer to an oversized frame")
                    .isEqualTo(-1);
        }
    }
}
