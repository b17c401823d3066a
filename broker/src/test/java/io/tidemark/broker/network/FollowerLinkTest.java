package io.tidemark.broker.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.journal.NodeJournal;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.protocol.OutboundFrame.Bytes;
import io.tidemark.broker.protocol.OutboundFrame.RecordBytes;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.transport.Network.Listener;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.SecurityProtocol;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests both ends of a link from a follower to its leader. */
@Isolated("a process that another test starts has a copy of each listener for a moment, which accepts connections")
class FollowerLinkTest {
    private static final int MAX_REQUEST_BYTES = 100;

    private final List<NettyHost> hosts = new CopyOnWriteArrayList<>();
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final End leader = new End();
    private final End follower = new End();
    private Endpoint address;

    @AfterEach
    void halt() {
        hosts.forEach(NettyHost::halt);
        assertThat(faults).isEmpty();
    }

    @BeforeEach
    void connect() throws Exception {
        address = leader.listen(SecurityProtocol.PLAINTEXT);
        follower.connect(address);
    }

    @Test
    void carriesAllPartsOfAFrameAndReleasesThem() throws Exception {
        ByteBuf head = bytes("skipped head ").skipBytes("skipped ".length());

        leader.send(new OutboundFrame(List.of(
                new Bytes(head), new RecordBytes(new BufferRecords(bytes("records"))), new Bytes(bytes(" tail")))));

        assertThat(follower.next()).isEqualTo("head records tail");
        assertThat(head.refCnt()).isZero();
    }

    @Test
    void theLeaderKnowsTheListenerAndTheHostOfTheFollower() throws Exception {
        assertThat(leader.link().listenerName()).isEqualTo("TEST");
        assertThat(leader.link().remoteAddress().getAddress().getHostAddress()).isEqualTo("127.0.0.1");
        assertThat(follower.link().listenerName()).isEmpty();
    }

    @Test
    void framesAndTheCloseBehindThemWaitWhileALinkIsNotReadable() throws Exception {
        Link accepted = leader.link();
        leader.run(() -> accepted.readable(false));
        follower.send(frameOf("first"));
        follower.send(frameOf("second"));
        follower.run(follower.link()::close);
        assertThat(follower.next()).isEqualTo("closed");

        leader.run(() -> {
            leader.events.add("readable");
            accepted.readable(true);
        });

        assertThat(List.of(leader.next(), leader.next(), leader.next(), leader.next()))
                .containsExactly("readable", "first", "second", "closed");
    }

    @Test
    void aPausedLeaderGetsItsFramesWhenItResumes() throws Exception {
        leader.link();
        leader.host.pause();
        follower.send(frameOf("fetch"));

        leader.events.add("resumed");
        leader.host.resume();

        assertThat(List.of(leader.next(), leader.next())).containsExactly("resumed", "fetch");
    }

    @Test
    void aLeaderThatIsKilledSendsNothingMoreAndRefusesTheNextLink() throws Exception {
        Link accepted = leader.link();
        leader.run(() -> {
            leader.host.halt();
            accepted.send(frameOf("from the dead"));
        });
        assertThat(follower.next()).isEqualTo("closed");
        leader.host.halt();

        follower.connect(address);

        assertThat(follower.next()).isEqualTo("closed");
        assertThat(follower.closeCause).hasMessageContaining("refused");
    }

    @Test
    void theLeaderNoticesThatItsFollowerWasKilled() throws Exception {
        leader.link();

        follower.host.halt();

        assertThat(leader.next()).isEqualTo("closed");
    }

    @Test
    void closingTheListenerClosesItsLinks() throws Exception {
        leader.link();

        leader.run(leader.listener::close);

        assertThat(List.of(leader.next(), follower.next())).containsOnly("closed");
    }

    @Test
    void recordsThatCannotBeReadCloseTheLink() throws Exception {
        leader.send(new OutboundFrame(List.of(new RecordBytes(new TruncatedRecords()))));

        assertThat(List.of(leader.next(), follower.next())).containsOnly("closed");
    }

    @Test
    void aRequestAboveTheLimitClosesTheLink() throws Exception {
        follower.send(frameOf("x".repeat(MAX_REQUEST_BYTES)));
        follower.send(frameOf("x".repeat(MAX_REQUEST_BYTES + 1)));

        assertThat(leader.next()).hasSize(MAX_REQUEST_BYTES);
        assertThat(leader.next()).isEqualTo("closed");
        assertThat(leader.closeCause).hasMessageContaining("[101]").hasMessageContaining("socket.request.max.bytes");
    }

    @Test
    void aResponseMayBeLargerThanARequest() throws Exception {
        leader.send(frameOf("x".repeat(MAX_REQUEST_BYTES + 1)));

        assertThat(follower.next()).hasSize(MAX_REQUEST_BYTES + 1);
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, UTF_8);
    }

    private static OutboundFrame frameOf(String text) {
        return new OutboundFrame(List.of(new Bytes(bytes(text))));
    }

    /** A node with one link. Its events are the text of each frame, and "closed". */
    private final class End implements FrameHandler {
        final BlockingQueue<String> events = new LinkedBlockingQueue<>();
        final NettyHost host;
        volatile Throwable closeCause;
        Listener listener;
        private final CompletableFuture<Link> opened = new CompletableFuture<>();

        End() {
            SocketSettings settings = SocketSettings.of(BrokerConfigs.DEFINITION.parse(
                    Map.of(BrokerConfigs.SOCKET_REQUEST_MAX_BYTES, String.valueOf(MAX_REQUEST_BYTES))));
            this.host = new NettyHost("tidemark-link", new SystemClock(), settings, faults::add, NodeJournal.NONE);
            hosts.add(host);
        }

        Endpoint listen(SecurityProtocol protocol) throws Exception {
            listener = call(() -> host.network().listen(new Endpoint("TEST", "127.0.0.1", 0, protocol), this));
            return new Endpoint("TEST", "127.0.0.1", listener.port(), protocol);
        }

        void connect(Endpoint to) throws Exception {
            call(() -> host.network().connect(to, this));
        }

        Link link() throws Exception {
            return opened.get(30, SECONDS);
        }

        void send(OutboundFrame frame) throws Exception {
            Link link = link();
            run(() -> link.send(frame));
        }

        String next() throws InterruptedException {
            return events.poll(30, SECONDS);
        }

        void run(Runnable task) throws Exception {
            call(() -> {
                task.run();
                return task;
            });
        }

        private <T> T call(Callable<T> call) throws Exception {
            FutureTask<T> task = new FutureTask<>(call);
            host.loop().execute(task);
            return task.get(30, SECONDS);
        }

        @Override
        public void onOpen(Link link) {
            opened.complete(link);
        }

        @Override
        public void onFrame(Link link, ByteBuf frame) {
            events.add(frame.toString(UTF_8));
        }

        @Override
        public void onClosed(Link link, Throwable cause) {
            closeCause = cause;
            events.add("closed");
        }
    }
}
