package io.tidemark.broker.network;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.AbstractEventExecutor;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An event loop group with one loop that does not report its end.
 *
 * <p>A group listens for the end of its loops. Netty notifies such listeners on its global executor, whose thread
 * outlives the cluster by a second. The group therefore gets a stand-in that never ends. {@link #eventLoop()} returns
 * the real loop, which has no listeners.
 */
@SuppressWarnings("deprecation") // the one class for NIO that Netty 4.1 and 4.2 share
final class QuietEventLoopGroup extends NioEventLoopGroup {
    private @Nullable EventLoop eventLoop;

    QuietEventLoopGroup(ThreadFactory threads) {
        super(1, threads);
    }

    EventLoop eventLoop() {
        if (eventLoop == null) {
            throw new IllegalStateException("The group has no event loop");
        }
        return eventLoop;
    }

    /** Called by the super constructor, so the field must not have an initializer. */
    @Override
    protected EventLoop newChild(Executor executor, Object... args) throws Exception {
        eventLoop = super.newChild(executor, args);
        return new Endless(this, eventLoop);
    }

    /** Forwards everything to the loop except notifications of its end. */
    private static final class Endless extends AbstractEventExecutor implements EventLoop {
        private final EventLoopGroup group;
        private final EventLoop loop;
        private final Promise<?> end = new DefaultPromise<>(ImmediateEventExecutor.INSTANCE);

        Endless(EventLoopGroup group, EventLoop loop) {
            super(group);
            this.group = group;
            this.loop = loop;
        }

        @Override
        public EventLoopGroup parent() {
            return group;
        }

        @Override
        public EventLoop next() {
            return this;
        }

        @Override
        public boolean inEventLoop(Thread thread) {
            return loop.inEventLoop(thread);
        }

        @Override
        public void execute(Runnable task) {
            loop.execute(task);
        }

        @Override
        public ChannelFuture register(Channel channel) {
            return loop.register(channel);
        }

        @Override
        public ChannelFuture register(ChannelPromise promise) {
            return loop.register(promise);
        }

        @Override
        @Deprecated
        public ChannelFuture register(Channel channel, ChannelPromise promise) {
            return loop.register(channel, promise);
        }

        @Override
        public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
            loop.shutdownGracefully(quietPeriod, timeout, unit);
            return end;
        }

        @Override
        public Future<?> terminationFuture() {
            return end;
        }

        @Override
        @Deprecated
        public void shutdown() {
            loop.shutdown();
        }

        @Override
        public boolean isShuttingDown() {
            return loop.isShuttingDown();
        }

        @Override
        public boolean isShutdown() {
            return loop.isShutdown();
        }

        @Override
        public boolean isTerminated() {
            return loop.isTerminated();
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
            return loop.awaitTermination(timeout, unit);
        }
    }
}
