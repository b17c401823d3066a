package io.tidemark.chaos.internal.proxy.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the protocols without sockets. A text has one character for each byte. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConversationTest {
    private static final String POSTGRES_LOGIN = ints(9, 0x30000) + "\0";
    private static final String READY = postgres('Z', "I");
    private static final String H2_PREPARE = ints(18, 7, 6) + "\0C\0O\0M\0M\0I\0T";
    private static final String TLS_HELLO = "\26\3\1\0\5\1\0\0\1x";
    private static final String TLS_DATA = "\27\3\3\0\1x";
    private static final String SET = "*3\r\n$3\r\nset\r\n$1\r\nk\r\n$1\r\nv\r\n";
    private static final String PING = "*1\r\n$4\r\nPING\r\n";
    private static final String MYSQL_GREETING = mysql(0, "\n8\0" + "\377".repeat(40));
    private static final String MYSQL_LOGIN = mysql(1, "\0\2\0\11");
    private static final String MYSQL_OK = mysql(1, "\0\0\0\2\0\0\0");

    /** A client and a service that speak in turns. After their first bytes, each byte arrives alone. */
    private static final class Dialogue {
        final List<String> events = new ArrayList<>();
        final ByteArrayOutputStream toService = new ByteArrayOutputStream();
        final ByteArrayOutputStream toClient = new ByteArrayOutputStream();
        private final Conversation conversation;
        private final List<String> turns;
        private int turn;
        private int sent;

        Dialogue(List<String> turns) throws IOException {
            this.turns = turns;
            conversation =
                    new Conversation(new Wire(this::fromClient, toService), new Wire(this::read, toClient), request -> {
                        events.add(request.name());
                        return () -> events.add("answered in turn " + turn);
                    });
            conversation.forwardRequests();
        }

        private int fromClient(byte[] buffer, int position, int length) throws IOException {
            while (turn < turns.size() && sent == turns.get(turn).length()) {
                turn++;
                sent = 0;
                if (turn % 2 == 1) {
                    conversation.forwardAnswers();
                }
            }
            return read(buffer, position, length);
        }

        private int read(byte[] buffer, int position, int length) {
            if (turn == turns.size() || sent == turns.get(turn).length()) {
                return -1;
            }
            int count = turn < 2 ? Math.min(length, turns.get(turn).length() - sent) : 1;
            for (int i = 0; i < count; i++) {
                buffer[position + i] = (byte) turns.get(turn).charAt(sent++);
            }
            return count;
        }

        void assertUnchanged() {
            StringBuilder[] sides = {new StringBuilder(), new StringBuilder()};
            for (int i = 0; i < turns.size(); i++) {
                sides[i % 2].append(turns.get(i));
            }
            assertThat(toService.toString(ISO_8859_1)).isEqualTo(sides[0].toString());
            assertThat(toClient.toString(ISO_8859_1)).isEqualTo(sides[1].toString());
        }
    }

    /** Turns with one request, which the last turn answers. */
    record Sample(String name, List<String> turns) {
        Sample(String name, String... turns) {
            this(name, List.of(turns));
        }
    }

    static List<Sample> samples() {
        return List.of(
                new Sample("COMMIT", POSTGRES_LOGIN, READY, postgres('Q', "COMMIT\0"), READY),
                new Sample("COMMIT", ints(17, 21), ints(1, 21), H2_PREPARE, ints(1), ints(3, 7, 0), ints(1)),
                new Sample("COMMIT", "", MYSQL_GREETING, MYSQL_LOGIN, MYSQL_OK, mysql(0, "\3\0\1commit"), MYSQL_OK),
                new Sample("SET ?", PING, "+PONG\r\n", SET, "%1\r\n$1\r\na\r\n*-1\r\n"),
                new Sample(
                        "PUT /v1/lineItems/?/pay/?",
                        "GET /health HTTP/1.1\r\n\r\n",
                        "HTTP/1.1 204 \r\n\r\n",
                        "PUT http://me:secret@shop/v1/lineItems/17/pay/xKqZ?secret HTTP/1.1\r\n"
                                + "Transfer-Encoding: chunked\r\n\r\n1;a\r\nx\r\n0\r\nA: b\r\n\r\n",
                        "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\nx"),
                new Sample("", TLS_HELLO, "hello", "\24\3\3\0\1\1" + TLS_DATA, "ticket", TLS_DATA + TLS_DATA, "1.3"),
                new Sample("", TLS_HELLO, "hello", "\26\3\3\0\5\20\0\0\1x", "finished", TLS_DATA, "1.2"),
                new Sample(
                        "", "", MYSQL_GREETING, mysql(1, "\0\12\0\0") + TLS_HELLO, "hello", TLS_DATA + TLS_DATA, "x"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("samples")
    void readsMessagesThatArriveByteByByte(Sample sample) throws IOException {
        Dialogue dialogue = new Dialogue(sample.turns());

        assertThat(dialogue.events)
                .containsExactly(
                        sample.name(), "answered in turn " + (sample.turns().size() - 1));
        dialogue.assertUnchanged();
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("samples")
    void forwardsDamagedMessagesUnchanged(Sample sample) throws IOException {
        for (int turn = 0; turn < sample.turns().size(); turn++) {
            String text = sample.turns().get(turn);
            for (int i = 0; i < text.length(); i++) {
                for (String damage : List.of("", "\0", "\4", "\177", "\377", "-", "\n", "9".repeat(18))) {
                    List<String> turns = new ArrayList<>(sample.turns());
                    turns.set(turn, text.substring(0, i) + damage + text.substring(i + 1));
                    new Dialogue(turns).assertUnchanged();
                }
            }
        }
    }

    @Test
    void countsEncryptedRequestsByTheirAnswers() throws IOException {
        assertThat(new Dialogue(List.of(ints(8, 80_877_103), "S", ints(-1, -1), "a", ints(-1, -1), "b")).events)
                .containsExactly("", "answered in turn 3", "", "answered in turn 5");
    }

    @Test
    void stopsReadingWhatHasNoEnd() throws IOException {
        Dialogue header = new Dialogue(List.of("GET / HTTP/1.1\r\nA: " + "b".repeat(Wire.MOST_BYTES) + "\r\n\r\n", ""));
        Dialogue pipeline = new Dialogue(List.of(SET.repeat(110_000), ""));

        header.assertUnchanged();
        pipeline.assertUnchanged();
        assertThat(header.events).startsWith("");
        assertThat(pipeline.events.size()).isLessThan(110_000);
    }

    @Test
    void pushesAndAttributesAreNoAnswers() throws IOException {
        String before = "*1\r\n".repeat(50_000) + "|1\r\n+a\r\n+b\r\n:1\r\n>1\r\n+push\r\n|1\r\n+a\r\n+b\r\n";

        assertThat(answersIfAllFail(PING + SET + PING, before + "-ERR\r\n+PONG\r\n"))
                .isEqualTo(before + "-LOADING " + ServiceRequest.ERROR_TEXT + "\r\n+PONG\r\n");
    }

    @Test
    void breaksTheConnectionIfAnErrorCannotBePlaced() {
        assertThatThrownBy(() -> answersIfAllFail(PING + "*1\r\n$4\r\nEXEC\r\n", "?\r\n+OK\r\n"))
                .isInstanceOf(IOException.class);
    }

    private static String answersIfAllFail(String requests, String answers) throws IOException {
        ByteArrayOutputStream toClient = new ByteArrayOutputStream();
        Conversation conversation = new Conversation(
                new Wire(
                        new ByteArrayInputStream(requests.getBytes(ISO_8859_1))::read, OutputStream.nullOutputStream()),
                new Wire(new ByteArrayInputStream(answers.getBytes(ISO_8859_1))::read, toClient),
                request -> new Call() {
                    @Override
                    public boolean isFailed() {
                        return true;
                    }

                    @Override
                    public void onAnswer() {}
                });
        conversation.forwardRequests();
        conversation.forwardAnswers();
        return toClient.toString(ISO_8859_1);
    }

    private static String postgres(char type, String body) {
        return type + ints(4 + body.length()) + body;
    }

    private static String mysql(int sequence, String payload) {
        return ints((payload.length() << 24) | sequence) + payload;
    }

    private static String ints(int... values) {
        ByteBuffer bytes = ByteBuffer.allocate(4 * values.length);
        bytes.asIntBuffer().put(values);
        return ISO_8859_1.decode(bytes).toString();
    }
}
