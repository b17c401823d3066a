package io.tidemark.internal.nodes.backends.process;

import static io.tidemark.broker.faults.wire.Encodings.INT;
import static io.tidemark.broker.faults.wire.Encodings.LONG;
import static io.tidemark.broker.faults.wire.Encodings.TEXT;

import io.tidemark.broker.faults.wire.Encoding;
import io.tidemark.broker.faults.wire.Encodings;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;
import io.tidemark.internal.nodes.backends.BackendNode;
import io.tidemark.internal.nodes.backends.InProcessBackend;
import io.tidemark.internal.nodes.backends.NodeRunner;
import io.tidemark.internal.nodes.backends.NodeSpec;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The program of a node's process. It reads its {@link Setup}, prints the port of its control listener, and executes the
 * commands of the test. It never outlives the JVM of the test.
 *
 * <p>In a process on the machine of the test, the setup is its input, and the process ends with its input. In a
 * container, the arguments are the file with the setup, which is deleted, and the port for the test. The program then ends
 * with the connection of the test.
 *
 * <pre>{@code
 * public static void main(String[] arguments) {
 *     NodeProgram.run(arguments, InProcessBackend::new);
 * }
 * }</pre>
 */
public final class NodeProgram {
    /** Not the loopback address of the JVM, because the JVM of the test may prefer IPv6. */
    static final String HOST = "127.0.0.1";

    /** Precedes the port of the control listener in the line that the program prints. */
    static final String PORT = "tidemark.control.port=";

    private static final Encoding<SortedMap<String, String>> PROPERTIES = Encodings.sortedMapOf(TEXT, TEXT);
    private static final int MAX_SETUP_BYTES = 10 * 1024 * 1024;
    private static final int TOKEN_BYTES = 16;
    private static final int CONNECT_TIMEOUT_MS = 60_000;

    private NodeProgram() {}

    /** The token of the control connection, and the configuration of the node. */
    record Setup(String token, NodeSpec spec) {
        static Setup withRandomToken(NodeSpec spec) {
            byte[] token = new byte[TOKEN_BYTES];
            new SecureRandom().nextBytes(token);
            return new Setup(HexFormat.of().formatHex(token), spec);
        }

        MessageWriter toFrame() {
            MessageWriter frame = new MessageWriter();
            TEXT.write(frame, token);
            frame.writeInt(spec.nodeId());
            PROPERTIES.write(frame, spec.properties());
            frame.writeLong(spec.seed());
            return frame;
        }

        static Setup of(MessageReader frame) {
            return new Setup(TEXT.read(frame), new NodeSpec(INT.read(frame), PROPERTIES.read(frame), LONG.read(frame)));
        }
    }

    public static void main(String[] arguments) {
        run(arguments, InProcessBackend::new);
    }

    /**
     * Runs a node, and ends this JVM with it.
     *
     * @param backend creates the backend that runs the node
     */
    public static void run(String[] arguments, Supplier<NodeRunner> backend) {
        try {
            if (arguments.length == 0) {
                runWithInput(System.in, backend);
            } else {
                runInContainer(Path.of(arguments[0]), Integer.parseInt(arguments[1]), backend);
            }
            Runtime.getRuntime().halt(0);
        } catch (IOException | RuntimeException e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static void runWithInput(InputStream input, Supplier<NodeRunner> backend) throws IOException {
        Setup setup = read(input);
        Thread ending = new Thread(() -> haltAtEndOf(input), "tidemark-end-of-test");
        ending.setDaemon(true);
        ending.start();
        run(setup, new InetSocketAddress(HOST, 0), 0, backend);
    }

    private static void runInContainer(Path file, int port, Supplier<NodeRunner> backend) throws IOException {
        Setup setup;
        try (InputStream input = Files.newInputStream(file)) {
            setup = read(input);
        }
        Files.delete(file);
        run(setup, new InetSocketAddress(port), CONNECT_TIMEOUT_MS, backend);
    }

    private static Setup read(InputStream input) throws IOException {
        MessageReader frame = ControlSocket.read(new DataInputStream(input), MAX_SETUP_BYTES);
        if (frame == null) {
            throw new IOException("This program is started by a test, and expects its configuration as input");
        }
        return Setup.of(frame);
    }

    private static void run(Setup setup, InetSocketAddress address, int connectTimeoutMs, Supplier<NodeRunner> backend)
            throws IOException {
        Consumer<String> log = System.out::println;
        ControlSocket socket;
        try (ControlListener listener = new ControlListener(address, setup.token(), log)) {
            listener.limitWaiting(connectTimeoutMs);
            System.out.println(PORT + listener.port());
            socket = listener.accept();
        }
        CommandServer server = new CommandServer(socket);
        BackendNode node = backend.get().create(setup.spec(), server);
        server.serve(node);
    }

    private static void haltAtEndOf(InputStream input) {
        try {
            input.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            System.out.println("The input could not be read further: " + e);
        }
        Runtime.getRuntime().halt(0);
    }
}
