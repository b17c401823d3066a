package io.tidemark.broker.network;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.journal.NodeJournal;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.OutboundFrame.Bytes;
import io.tidemark.broker.protocol.OutboundFrame.RecordBytes;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.transport.ConnectionLimits;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.transport.Network.Listener;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.SecurityProtocol;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("looks for threads of Netty in the whole JVM")
class NettyNetworkTest {
    private static final String HOST = "127.0.0.1";
    private static final int LIMIT = 10_000_000;
    private static final SocketSettings SETTINGS = settings(Map.of());

    private final List<Throwable> faults = new ArrayList<>();
    private final NettyHost host =
            new NettyHost("tidemark-test-9", new SystemClock(), SETTINGS, faults::add, NodeJournal.NONE);

    @TempDir
    Path folder;

    @AfterEach
    void halt() {
        host.halt();
        assertThat(faults).isEmpty();
    }

    @Test
    void carriesFramesBothWays() throws Exception {
        Listener listener = listen((link, frame) -> link.send(frameOf(frame.toString(StandardCharsets.UTF_8) + "!")));
        Recorder client = new Recorder();

        onLoop(() -> {
            Link link = host.network().connect(address(listener.port()), client);
            link.send(frameOf("before it is open"));
            return link;
        });

        assertThat(client.frames.poll(30, SECONDS)).isEqualTo("before it is open!");
    }

    @Test
    void readsSmallFramesWithoutNativeMemory() throws Exception {
        CompletableFuture<Boolean> isDirect = new CompletableFuture<>();
        Listener listener = listen((link, frame) -> isDirect.complete(frame.isDirect()));

        try (Socket socket = new Socket(HOST, listener.port())) {
            socket.getOutputStream().write(new byte[] {0, 0, 0, 1, 42});

            assertThat(isDirect.get(30, SECONDS)).isFalse();
        }
    }

    @Test
    void tellsALinkTheNameOfItsListener() throws Exception {
        CompletableFuture<String> name = new CompletableFuture<>();
        Listener listener = listen((link, frame) -> name.complete(link.listenerName()));

        try (Socket socket = new Socket(HOST, listener.port())) {
            new DataOutputStream(socket.getOutputStream()).writeInt(0);

            assertThat(name.get(30, SECONDS)).isEqualTo("TEST");
        }
    }

    @Test
    void sendsRecordsStraightFromTheirFile() throws Exception {
        byte[] content = new byte[5_000_000];
        new Random(1).nextBytes(content);
        Path file = Files.write(folder.resolve("segment"), content);
        try (FileChannel channel = FileChannel.open(file)) {
            FileRecords records = new FileRecords(channel, 1_000, 4_000_000);
            Listener listener = listen((link, frame) -> link.send(new OutboundFrame(
                    List.of(new Bytes(bytes("head")), new RecordBytes(records), new Bytes(bytes("tail"))))));
            try (Socket socket = new Socket(HOST, listener.port())) {
                new DataOutputStream(socket.getOutputStream()).writeInt(0);
                DataInputStream in = new DataInputStream(socket.getInputStream());

                assertThat(in.readInt()).isEqualTo(4_000_008);
                assertThat(new String(in.readNBytes(4), StandardCharsets.UTF_8)).isEqualTo("head");
                assertThat(in.readNBytes(4_000_000)).isEqualTo(java.util.Arrays.copyOfRange(content, 1_000, 4_001_000));
                assertThat(new String(in.readNBytes(4), StandardCharsets.UTF_8)).isEqualTo("tail");
                assertThat(records.targets)
                        .allMatch(SocketChannel.class::isInstance)
                        .isNotEmpty();
            }
        }
    }

    @Test
    void closesALinkWhoseRecordsAreGone() throws Exception {
        Listener listener =
                listen((link, frame) -> link.send(new OutboundFrame(List.of(new RecordBytes(new TruncatedRecords())))));
        try (Socket socket = new Socket(HOST, listener.port())) {
            new DataOutputStream(socket.getOutputStream()).writeInt(0);

            assertThat(socket.getInputStream().readAllBytes()).hasSize(4);
        }
    }

    @Test
    void closesALinkThatSendsAnImpossibleLength() throws Exception {
        Recorder server = new Recorder();
        Listener listener = onLoop(() -> host.network().listen(address(0), server));
        try (Socket socket = new Socket(HOST, listener.port())) {
            new DataOutputStream(socket.getOutputStream()).writeInt(LIMIT + 1);

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(server.closeCause.get(30, SECONDS)).isInstanceOf(MalformedFrameException.class);
    }

    @Test
    void readsNoFurtherFrameWhileALinkIsNotReadable() throws Exception {
        BlockingQueue<String> frames = new LinkedBlockingQueue<>();
        CompletableFuture<Link> accepted = new CompletableFuture<>();
        Listener listener = listen((link, frame) -> {
            link.readable(false);
            accepted.complete(link);
            frames.add(frame.toString(StandardCharsets.UTF_8));
        });
        try (Socket socket = new Socket(HOST, listener.port())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.write(new byte[] {0, 0, 0, 1, 'a', 0, 0, 0, 1, 'b', 0, 0, 0, 1, 'c'});
            assertThat(frames.poll(30, SECONDS)).isEqualTo("a");
            assertThat(frames.poll(50, java.util.concurrent.TimeUnit.MILLISECONDS))
                    .isNull();

            host.loop().execute(() -> accepted.join().readable(true));

            assertThat(frames.poll(30, SECONDS)).isEqualTo("b");
            assertThat(frames.poll(50, java.util.concurrent.TimeUnit.MILLISECONDS))
                    .isNull();
        }
    }

    @Test
    void looksAheadToTheNextFrameAndDeliversItOnceReadable() throws Exception {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        Listener listener = listen((link, frame) -> {
            seen.add("got " + frame.toString(StandardCharsets.UTF_8));
            link.readable(false);
            link.onNextFrame(next -> {
                seen.add("next " + next.toString(StandardCharsets.UTF_8));
                host.loop().execute(() -> link.readable(true));
            });
        });
        try (Socket socket = new Socket(HOST, listener.port())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.write(new byte[] {0, 0, 0, 1, 'a', 0, 0, 0, 1, 'b', 0, 0});
            assertThat(seen.poll(30, SECONDS)).isEqualTo("got a");
            assertThat(seen.poll(30, SECONDS)).isEqualTo("next b");
            assertThat(seen.poll(30, SECONDS)).isEqualTo("got b");
            assertThat(seen.poll(50, java.util.concurrent.TimeUnit.MILLISECONDS))
                    .as("frame delivered before it was complete")
                    .isNull();

            out.write(new byte[] {0, 1, 'c'});

            assertThat(seen.poll(30, SECONDS)).isEqualTo("next c");
            assertThat(seen.poll(30, SECONDS)).isEqualTo("got c");
        }
    }

    @Test
    void readsNothingFromAClientThatHasNotTakenItsAnswer() throws Exception {
        int answerBytes = 20_000_000;
        BlockingQueue<Integer> asked = new LinkedBlockingQueue<>();
        Listener listener = listen((link, frame) -> {
            asked.add(frame.readableBytes());
            link.send(new OutboundFrame(
                    List.of(new Bytes(Unpooled.buffer(answerBytes).writeZero(answerBytes)))));
        });
        try (Socket socket = new Socket(HOST, listener.port())) {
            new DataOutputStream(socket.getOutputStream())
                    .write(new byte[] {0, 0, 0, 1, 'a', 0, 0, 0, 2, 'b', 'b', 0, 0, 0, 0});
            assertThat(asked.poll(30, SECONDS)).isEqualTo(1);
            assertThat(asked.poll(50, java.util.concurrent.TimeUnit.MILLISECONDS))
                    .isNull();
            DataInputStream in = new DataInputStream(socket.getInputStream());

            for (int i = 0; i < 3; i++) {
                assertThat(in.readInt()).isEqualTo(answerBytes);
                in.skipNBytes(answerBytes);
            }

            assertThat(asked).containsExactly(2, 0);
        }
    }

    @Test
    void closesAConnectionOverWhichNothingMoves() throws Exception {
        NettyHost limited = host(Map.of("connections.max.idle.ms", "200"));
        try (Socket socket = new Socket(HOST, listen(limited))) {
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        } finally {
            limited.halt();
        }
    }

    @Test
    void closesConnectionsAboveTheLimitOfTheirAddress() throws Exception {
        NettyHost limited =
                host(Map.of("max.connections.per.ip", "0", "max.connections.per.ip.overrides", HOST + ":1"));
        int port = listen(limited);
        try (Socket first = new Socket(HOST, port);
                Socket second = new Socket(HOST, port)) {
            assertThat(answers(first)).isTrue();
            assertThat(second.getInputStream().read()).isEqualTo(-1);
        } finally {
            limited.halt();
        }
    }

    @Test
    void acceptsAConnectionAboveTheLimitWhenAnotherIsClosed() throws Exception {
        NettyHost limited = host(Map.of("max.connections", "1"));
        int port = listen(limited);
        try (Socket first = new Socket(HOST, port);
                Socket second = new Socket(HOST, port)) {
            assertThat(answers(first)).isTrue();
            second.setSoTimeout(50);
            assertThatThrownBy(() -> answers(second)).hasMessageContaining("timed out");
            second.setSoTimeout(30_000);

            first.close();

            assertThat(second.getInputStream().read()).isZero();
        } finally {
            limited.halt();
        }
    }

    @Test
    void appliesChangedLimitsToOpenListeners() throws Exception {
        NettyHost limited = host(Map.of("max.connections", "1"));
        int port = listen(limited);
        try (Socket first = new Socket(HOST, port);
                Socket waiting = new Socket(HOST, port)) {
            assertThat(answers(first)).isTrue();

            limit(limited, new ConnectionLimits(3, Map.of(), 2, Map.of()));

            waiting.setSoTimeout(30_000);
            assertThat(answers(waiting)).as("a connection that waited").isTrue();
            try (Socket third = new Socket(HOST, port)) {
                assertThat(third.getInputStream().read())
                        .as("a connection above the limit of its address")
                        .isEqualTo(-1);
            }
            assertThat(answers(first)).as("an open connection").isTrue();
        } finally {
            limited.halt();
        }
    }

    private static void limit(NettyHost host, ConnectionLimits limits) {
        host.loop().execute(() -> host.network().limitConnections(limits));
    }

    @Test
    void refusesLimitsForUnknownHosts() {
        assertThatThrownBy(() -> settings(Map.of("max.connections.per.ip.overrides", "127.0.0.1")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("[127.0.0.1]");
        assertThatThrownBy(() -> settings(Map.of("max.connections.per.ip.overrides", "[x]:5")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("[[x]:5]");
    }

    private NettyHost host(Map<String, String> more) {
        return new NettyHost("tidemark-limited", new SystemClock(), settings(more), faults::add, NodeJournal.NONE);
    }

    /** Returns the port of a listener that responds to each frame with an empty one. */
    private static int listen(NettyHost on) throws Exception {
        CompletableFuture<Integer> port = new CompletableFuture<>();
        on.loop().execute(() -> {
            try {
                port.complete(on.network()
                        .listen(address(0), (link, frame) -> link.send(frameOf("")))
                        .port());
            } catch (IOException e) {
                port.completeExceptionally(e);
            }
        });
        return port.get(30, SECONDS);
    }

    private static boolean answers(Socket socket) throws IOException {
        new DataOutputStream(socket.getOutputStream()).writeInt(0);
        return new DataInputStream(socket.getInputStream()).readInt() == 0;
    }

    @Test
    void saysOfAConnectionThatIsRefusedThatItIsClosedAndWhy() throws Exception {
        Recorder client = new Recorder();
        int port;
        try (PortReservation reservation = PortReservation.reserve(HOST, 0)) {
            port = reservation.port();
            onLoop(() -> host.network().connect(address(port), client));

            assertThat(client.closeCause.get(30, SECONDS)).isInstanceOf(ConnectException.class);
        }
    }

    @Test
    void namesTheAddressThatItCannotBind() throws Exception {
        Listener taken = listen((link, frame) -> {});

        assertThatThrownBy(() -> onLoop(() -> host.network().listen(address(taken.port()), new Recorder())))
                .rootCause()
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> onLoop(() -> host.network().listen(address(taken.port()), new Recorder())))
                .hasMessageContaining("[127.0.0.1:" + taken.port() + "]")
                .hasMessageContaining("Another process has taken the port");
    }

    @Test
    void listensOverAReservedPortAgainAndAgain() throws Exception {
        try (PortReservation reservation = PortReservation.reserve(HOST, 0)) {
            for (int life = 0; life < 3; life++) {
                Listener listener = onLoop(() -> host.network().listen(address(reservation.port()), new Recorder()));
                new Socket(HOST, reservation.port()).close();
                onLoop(() -> {
                    listener.close();
                    return null;
                });
                // The operating system releases a closed listener only when the loop next selects its sockets.
                await("refusal")
                        .atMost(30, SECONDS)
                        .untilAsserted(() -> assertThatThrownBy(() -> new Socket(HOST, reservation.port()).close())
                                .isInstanceOf(ConnectException.class));
            }
        }
    }

    @Test
    void keepsAReservedPortFromEveryoneElse() throws Exception {
        try (PortReservation reservation = PortReservation.reserve(HOST, 0)) {
            for (int i = 0; i < 200; i++) {
                try (Socket other = new Socket()) {
                    other.bind(new InetSocketAddress(InetAddress.getByName(HOST), 0));
                    assertThat(other.getLocalPort()).isNotEqualTo(reservation.port());
                }
            }
        }
    }

    @Test
    void keepsConnectionsOfAPausedHostOpenAndServesThemAfterwards() throws Exception {
        Listener listener = listen((link, frame) -> link.send(frameOf("answer")));
        try (Socket socket = new Socket(HOST, listener.port())) {
            host.pause();
            new DataOutputStream(socket.getOutputStream()).writeInt(0);
            socket.setSoTimeout(50);
            assertThatThrownBy(() -> socket.getInputStream().read()).hasMessageContaining("timed out");
            socket.setSoTimeout(30_000);

            host.resume();

            assertThat(new DataInputStream(socket.getInputStream()).readInt()).isEqualTo(6);
        }
    }

    @Test
    void leavesNoThreadDescriptorOrPortBehindWhenHalted() throws Exception {
        Listener listener = listen((link, frame) -> link.send(frameOf("answer")));
        try (Socket socket = new Socket(HOST, listener.port())) {
            new DataOutputStream(socket.getOutputStream()).writeInt(0);
            new DataInputStream(socket.getInputStream()).readInt();

            host.halt();

            assertThat(socket.getInputStream().readAllBytes()).hasSize(6);
        }
        assertThatThrownBy(() -> new Socket(HOST, listener.port()).close()).isInstanceOf(ConnectException.class);
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("tidemark-test-9") || name.startsWith("globalEventExecutor"));
    }

    /** Netty 4.2 does not close the channels of a loop that is shut down while it runs its tasks. */
    @Test
    void refusesWhenItWasHaltedInTheMidstOfItsTasks() throws Exception {
        for (int life = 0; life < 20; life++) {
            NettyHost busy = new NettyHost("tidemark-busy", new SystemClock(), SETTINGS, faults::add, NodeJournal.NONE);
            CompletableFuture<Listener> listening = new CompletableFuture<>();
            CompletableFuture<Void> inTheMidst = new CompletableFuture<>();
            busy.loop().execute(() -> {
                try {
                    listening.complete(busy.network().listen(address(0), new Recorder()));
                } catch (IOException e) {
                    listening.completeExceptionally(e);
                }
                inTheMidst.join();
            });
            int port = listening.get(30, SECONDS).port();
            Thread halting = new Thread(busy::halt);
            halting.start();
            await("the end has been asked for")
                    .atMost(30, SECONDS)
                    .until(() -> halting.getState() == Thread.State.WAITING);

            inTheMidst.complete(null);
            halting.join(30_000);

            assertThatThrownBy(() -> new Socket(HOST, port).close())
                    .as("run %d", life)
                    .isInstanceOf(ConnectException.class);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "counts descriptors in /proc")
    void keepsTheCountOfDescriptorsOverManyLives() throws Exception {
        liveOnce();
        long before = openDescriptors();

        for (int life = 0; life < 20; life++) {
            liveOnce();
        }

        assertThat(openDescriptors()).isLessThanOrEqualTo(before);
    }

    private static void liveOnce() throws Exception {
        NettyHost life = new NettyHost("tidemark-life", new SystemClock(), SETTINGS, fault -> {}, NodeJournal.NONE);
        CompletableFuture<Integer> port = new CompletableFuture<>();
        life.loop().execute(() -> {
            try {
                port.complete(life.network().listen(address(0), new Recorder()).port());
            } catch (IOException e) {
                port.completeExceptionally(e);
            }
        });
        Recorder client = new Recorder();
        int bound = port.get(30, SECONDS);
        life.loop().execute(() -> life.network().connect(address(bound), client));
        client.opened.get(30, SECONDS);
        CompletableFuture<Void> ended = new CompletableFuture<>();
        life.close(() -> ended.complete(null));
        ended.get(30, SECONDS);
    }

    /** Returns the number of open sockets and selectors. Tests beside this one open files and pipes, but no sockets. */
    private static long openDescriptors() throws IOException {
        try (var entries = Files.list(Path.of("/proc/self/fd"))) {
            return entries.filter(NettyNetworkTest::isOfSockets).count();
        }
    }

    private static boolean isOfSockets(Path descriptor) {
        try {
            String target = Files.readSymbolicLink(descriptor).toString();
            return target.startsWith("socket:") || target.startsWith("anon_inode:");
        } catch (IOException e) {
            // The descriptor was closed after it was listed.
            return false;
        }
    }

    private static SocketSettings settings(Map<String, String> more) {
        Map<String, String> properties = new HashMap<>(Map.of("socket.request.max.bytes", String.valueOf(LIMIT)));
        properties.putAll(more);
        return SocketSettings.of(BrokerConfigs.DEFINITION.parse(properties));
    }

    private static Endpoint address(int port) {
        return new Endpoint("TEST", HOST, port, SecurityProtocol.PLAINTEXT);
    }

    private Listener listen(BiConsumer<Link, ByteBuf> onFrame) throws Exception {
        return onLoop(() -> host.network().listen(address(0), onFrame::accept));
    }

    private <T> T onLoop(Callable<T> call) throws Exception {
        CompletableFuture<T> done = new CompletableFuture<>();
        host.loop().execute(() -> {
            try {
                done.complete(call.call());
            } catch (Exception e) {
                done.completeExceptionally(e);
            }
        });
        return done.get(30, SECONDS);
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);
    }

    private static OutboundFrame frameOf(String text) {
        return new OutboundFrame(List.of(new Bytes(bytes(text))));
    }

    private static final class Recorder implements FrameHandler {
        final BlockingQueue<String> frames = new LinkedBlockingQueue<>();
        final CompletableFuture<Link> opened = new CompletableFuture<>();
        final CompletableFuture<Throwable> closeCause = new CompletableFuture<>();

        @Override
        public void onOpen(Link link) {
            opened.complete(link);
        }

        @Override
        public void onFrame(Link link, ByteBuf frame) {
            frames.add(frame.toString(StandardCharsets.UTF_8));
        }

        @Override
        public void onClosed(Link link, Throwable cause) {
            closeCause.complete(cause);
        }
    }

    /** Records in a file that note where they were transferred to. */
    private static final class FileRecords implements Records {
        final List<WritableByteChannel> targets = new ArrayList<>();
        private final FileChannel file;
        private final long start;
        private final int size;

        FileRecords(FileChannel file, long start, int size) {
            this.file = file;
            this.start = start;
            this.size = size;
        }

        @Override
        public int sizeInBytes() {
            return size;
        }

        @Override
        public long transferTo(WritableByteChannel target, long position, long count) throws IOException {
            targets.add(target);
            return file.transferTo(start + position, count, target);
        }

        @Override
        public ByteBuf toByteBuf() {
            throw new AssertionError("copied");
        }
    }
}
