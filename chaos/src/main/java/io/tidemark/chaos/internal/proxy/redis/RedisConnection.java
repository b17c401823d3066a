package io.tidemark.chaos.internal.proxy.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.chaos.internal.time.SystemTime;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Sends commands in pipelines, within a budget of time and memory. Each call has that budget, and connects if the last one has failed. */
final class RedisConnection implements Closeable {
    private static final int SILENCE_MS = 5_000;
    private static final int BUDGET_MS = 10_000;
    private static final int BUDGET_BYTES = 32 << 20;
    private static final int VALUE_BYTES = 50;
    private static final int LONGEST_LINE = 4_096;
    private static final int MOST_LEVELS = 4;

    /** So little fits into the buffers of a socket. A write has no timeout, and must not wait for a server that hangs. */
    private static final int PIPELINE_BYTES = 8_192;

    private final InetSocketAddress server;
    private final RedisLogin login;
    private @Nullable Socket socket;
    private InputStream in = InputStream.nullInputStream();
    private long deadlineNanos;
    private long bytesLeft;

    /** The answers need more memory than the budget has. */
    static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    RedisConnection(InetSocketAddress server, RedisLogin login) {
        this.server = server;
        this.login = login;
    }

    private Socket connect() throws IOException {
        Socket open = new Socket(Proxy.NO_PROXY);
        socket = open;
        open.connect(
                server.isUnresolved() ? new InetSocketAddress(server.getHostString(), server.getPort()) : server,
                SILENCE_MS);
        open.setSoTimeout(SILENCE_MS);
        open.setTcpNoDelay(true);
        in = new BufferedInputStream(open.getInputStream());
        List<List<String>> commands = new ArrayList<>();
        if (!login.user().isEmpty()) {
            commands.add(List.of("AUTH", login.user(), login.password()));
        } else if (!login.password().isEmpty()) {
            commands.add(List.of("AUTH", login.password()));
        }
        if (login.database() != 0) {
            commands.add(List.of("SELECT", Integer.toString(login.database())));
        }
        for (Reply reply : send(open, commands)) {
            if (reply instanceof Reply.Refusal refusal) {
                throw new IOException(
                        "Redis at " + server + " has refused the login to " + login + " with " + refusal.code());
            }
        }
        return open;
    }

    Reply call(String... command) throws IOException {
        return call(List.of(List.of(command))).get(0);
    }

    /** Returns an answer for each command. A word has one character for each byte. */
    List<Reply> call(List<List<String>> commands) throws IOException {
        deadlineNanos = SystemTime.nanos() + TimeUnit.MILLISECONDS.toNanos(BUDGET_MS);
        bytesLeft = BUDGET_BYTES;
        try {
            return send(socket == null ? connect() : socket, commands);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private List<Reply> send(Socket open, List<List<String>> commands) throws IOException {
        List<Reply> replies = new ArrayList<>();
        StringBuilder pipeline = new StringBuilder();
        for (int count = 1; count <= commands.size(); count++) {
            List<String> command = commands.get(count - 1);
            pipeline.append("*" + command.size() + "\r\n");
            command.forEach(word -> pipeline.append("$" + word.length() + "\r\n" + word + "\r\n"));
            if (count == commands.size() || pipeline.length() >= PIPELINE_BYTES) {
                open.getOutputStream().write(pipeline.toString().getBytes(ISO_8859_1));
                pipeline.setLength(0);
                while (replies.size() < count) {
                    replies.add(reply(0));
                }
            }
        }
        return replies;
    }

    private Reply reply(int level) throws IOException {
        int type = in.read();
        if (type >= 0 && ("+-:$*".indexOf(type) < 0 || level > MOST_LEVELS)) {
            throw new ProtocolException("The server does not answer like Redis");
        }
        Reply.Text line = new Reply.Text(line());
        spend(VALUE_BYTES + line.value().length());
        if (type == '+' || type == ':') {
            return line;
        } else if (type == '-') {
            return new Reply.Refusal(line.value().replaceFirst("(?s)[^A-Z].*", ""));
        }
        long length = line.number();
        if (length < 0) {
            return new Reply.Nil();
        } else if (type == '$') {
            return new Reply.Text(bulk(length));
        }
        List<Reply> elements = new ArrayList<>();
        while (elements.size() < length) {
            elements.add(reply(level + 1));
        }
        return new Reply.Array(elements);
    }

    private String bulk(long length) throws IOException {
        spend(length);
        byte[] bytes = new byte[(int) length];
        int position = 0;
        while (position < bytes.length) {
            position += received(in.read(bytes, position, bytes.length - position));
        }
        if (!line().isEmpty()) {
            throw new ProtocolException("A string of Redis is longer than it says");
        }
        return new String(bytes, ISO_8859_1);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = received(in.read()); next != '\n'; next = received(in.read())) {
            if (line.length() == LONGEST_LINE) {
                throw new ProtocolException("A line of Redis is longer than " + LONGEST_LINE + " bytes");
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }

    private int received(int result) throws IOException {
        if (result < 0) {
            throw new EOFException("Redis has closed the connection");
        }
        if (SystemTime.nanos() - deadlineNanos > 0) {
            throw new SocketTimeoutException("Reading Redis took more than " + BUDGET_MS / 1_000 + " s");
        }
        return result;
    }

    private void spend(long bytes) throws TooLargeException {
        if (bytes > bytesLeft) {
            throw new TooLargeException();
        }
        bytesLeft -= bytes;
    }

    @Override
    public void close() {
        try (var _ = socket) {
            socket = null;
        } catch (IOException e) {
            LoggerFactory.getLogger(RedisConnection.class)
                    .debug("The connection to {} did not close in order", server, e);
        }
    }
}
