package io.tidemark.containers;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The program that removes the containers and volumes of a killed test, and the networks of Testcontainers that nothing uses any
 * more. It needs no library, because it starts when the test and its class path may be gone.
 */
final class RemoveContainers {
    private static final Pattern ID = Pattern.compile("\"Id\":\"([0-9a-f]+)\"");
    private static final Pattern NAME = Pattern.compile("\"Name\":\"([\\w-]+)\"");

    /** The engine may still create a container that the test had requested before its end. */
    private static final int ROUNDS = 3;

    private final URI engine;

    private RemoveContainers(URI engine) {
        this.engine = engine;
    }

    /**
     * Removes the containers and volumes with a label if the input ends without a byte.
     *
     * @param arguments the address of the engine, the label of the containers and that of the networks, each label as
     *     {@code name=value}
     */
    public static void main(String[] arguments) {
        RemoveContainers engine = new RemoveContainers(URI.create(arguments[0]));
        // Ctrl+C reaches this process as well as the test, but does not end a shutdown hook.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                if (System.in.read() < 0) {
                    engine.remove(arguments[1], arguments[2]);
                }
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("Cannot remove the containers with the label " + arguments[1], e);
            }
        }));
    }

    private void remove(String label, String networkLabel) throws IOException, InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            for (String id : list(ID, "/containers/json?all=true&", label)) {
                ask("DELETE", "/containers/" + id + "?force=true&v=true");
            }
            // The engine refuses to remove a volume or a network that has containers.
            for (String name : list(NAME, "/volumes?", label)) {
                ask("DELETE", "/volumes/" + name);
            }
            for (String id : list(ID, "/networks?", networkLabel)) {
                ask("DELETE", "/networks/" + id);
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    /** Returns whether this program can talk to an engine: by a Unix socket, a pipe of Windows, or TCP without TLS. */
    static boolean canReach(URI engine) {
        return List.of("unix", "npipe", "tcp").contains(engine.getScheme());
    }

    private List<String> list(Pattern key, String path, String label) throws IOException {
        String filter = URLEncoder.encode("{\"label\":[\"" + label + "\"]}", StandardCharsets.UTF_8);
        return key.matcher(ask("GET", path + "filters=" + filter))
                .results()
                .map((MatchResult found) -> found.group(1))
                .toList();
    }

    /** Sends a request and returns the whole answer. With HTTP 1.0, it ends with the connection. */
    private String ask(String method, String path) throws IOException {
        byte[] request =
                (method + " " + path + " HTTP/1.0\r\nHost: localhost\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
        return new String(
                "npipe".equals(engine.getScheme()) ? askPipe(request) : askSocket(request), StandardCharsets.UTF_8);
    }

    private byte[] askSocket(byte[] request) throws IOException {
        SocketAddress address = "unix".equals(engine.getScheme())
                ? UnixDomainSocketAddress.of(engine.getPath())
                : new InetSocketAddress(engine.getHost(), engine.getPort());
        try (SocketChannel channel = SocketChannel.open(address)) {
            Channels.newOutputStream(channel).write(request);
            return Channels.newInputStream(channel).readAllBytes();
        }
    }

    /** Reads byte by byte, because the streams of files ask for a size and a position, which a pipe does not have. */
    private byte[] askPipe(byte[] request) throws IOException {
        try (RandomAccessFile pipe = new RandomAccessFile(engine.getPath(), "rw")) {
            pipe.write(request);
            ByteArrayOutputStream answer = new ByteArrayOutputStream();
            for (int next = pipe.read(); next >= 0; next = pipe.read()) {
                answer.write(next);
            }
            return answer.toByteArray();
        }
    }
}
