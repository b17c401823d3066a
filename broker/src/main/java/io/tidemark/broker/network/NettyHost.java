package io.tidemark.broker.network;

import io.tidemark.broker.journal.LogLevels;
import io.tidemark.broker.journal.NodeJournal;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.transport.NodeHost;
import java.util.function.Consumer;

/** The real host of a node: a Netty event loop and the network on it. */
public final class NettyHost implements NodeHost {
    private final NettyLoop loop;
    private final NettyNetwork network;

    /**
     * Creates the host.
     *
     * @param threadName the name of the loop's thread
     * @param sockets the settings of sockets, and the limits for incoming requests and connections
     * @param onFault called on the loop, after the host was halted, with an exception that a task threw
     * @param journal receives the node's log lines
     */
    public NettyHost(
            String threadName, Clock clock, SocketSettings sockets, Consumer<Throwable> onFault, NodeJournal journal) {
        NettyJar.requireAllFit();
        loop = new NettyLoop(threadName, clock, onFault, journal);
        network = new NettyNetwork(loop, sockets);
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public LogLevels logLevels() {
        return loop.logLevels();
    }

    @Override
    public void halt() {
        loop.halt();
    }

    @Override
    public void pause() {
        loop.pause();
    }

    @Override
    public void resume() {
        loop.resume();
    }

    @Override
    public void close(Runnable whenEnded) {
        loop.execute(() -> loop.close(whenEnded));
    }
}
