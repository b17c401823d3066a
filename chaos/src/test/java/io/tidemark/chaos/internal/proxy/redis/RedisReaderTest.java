package io.tidemark.chaos.internal.proxy.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reader against a server that is broken. {@code RedisTablesIT} has a real one. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RedisReaderTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"", "HTTP/1.1 400", "*0\r\n", "*2147483648\r\n", "$x\r\n", "$1\r\nab\r\n", "$9\r\na", ":1\r\n"})
    void damagedAnswerIsAnError(String answer) {
        assertThatThrownBy(() -> gapsAfter(answer)).isInstanceOf(IOException.class);
    }

    @Test
    void answerWithoutBoundsIsNotFollowed() throws IOException {
        assertThatThrownBy(() -> gapsAfter("*1\r\n".repeat(50_000))).isInstanceOf(IOException.class);
        assertThat(gapsAfter("$9999999999\r\n")).singleElement().asString().contains("too large");
    }

    private static List<String> gapsAfter(String answer) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                RedisReader reader =
                        new RedisReader((InetSocketAddress) server.getLocalSocketAddress(), RedisLogin.NONE)) {
            new Thread(new FutureTask<>(() -> {
                        try (Socket client = server.accept()) {
                            client.getOutputStream().write(answer.getBytes(ISO_8859_1));
                            client.shutdownOutput();
                            return client.getInputStream().readAllBytes();
                        }
                    }))
                    .start();
            return ScannedKeys.by(reader).gaps;
        }
    }
}
