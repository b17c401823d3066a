package io.tidemark.dropin.internal.relay;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The standard streams of a container. Each direction has its own connection to the engine, because the Docker client of older
 * Testcontainers cannot write to a Unix socket while it reads from it.
 */
final class ContainerStreams {
    private final Pipe input = Pipe.open();
    private final Pipe output = Pipe.open();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final List<Closeable> connections = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    ContainerStreams() throws IOException {}

    OutputStream input() {
        return Channels.newOutputStream(input.sink());
    }

    InputStream output() {
        return Channels.newInputStream(output.source());
    }

    /** Returns the standard error, and the failures of the connections. */
    String errors() {
        return errors.toString(StandardCharsets.UTF_8);
    }

    void attach(DockerClient engine, String id) {
        InputStream source = new FilterInputStream(Channels.newInputStream(input.source())) {
            @Override
            public int read(byte[] bytes, int position, int length) throws IOException {
                // The client's thread throws if the container ends first, and Awaitility would fail a test for that.
                Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> fail(error));
                return super.read(bytes, position, length);
            }
        };
        engine.attachContainerCmd(id)
                .withFollowStream(true)
                .withStdOut(true)
                .withStdErr(true)
                .exec(new Attachment(true));
        engine.attachContainerCmd(id).withFollowStream(true).withStdIn(source).exec(new Attachment(false));
    }

    boolean isAttached() {
        return connections.size() == 2;
    }

    void close() {
        if (closed.complete(true)) {
            Stream.<Closeable>of(input.sink(), input.source(), output.sink()).forEach(Tunnel::close);
            connections.forEach(Tunnel::close);
        }
    }

    private void fail(Throwable error) {
        if (!closed.isDone()) {
            errors.writeBytes(error.toString().getBytes(StandardCharsets.UTF_8));
        }
        close();
    }

    private final class Attachment implements ResultCallback<Frame> {
        private final boolean reads;

        Attachment(boolean reads) {
            this.reads = reads;
        }

        /** The client begins to read when this returns. */
        @Override
        public void onStart(Closeable connection) {
            connections.add(connection);
            if (!reads) {
                closed.join();
            }
        }

        @Override
        public void onNext(Frame frame) {
            try {
                (frame.getStreamType() == StreamType.STDERR ? errors : Channels.newOutputStream(output.sink()))
                        .write(frame.getPayload());
            } catch (IOException e) {
                fail(e);
            }
        }

        @Override
        public void onError(Throwable error) {
            fail(error);
        }

        @Override
        public void onComplete() {
            close();
        }

        @Override
        public void close() {
            ContainerStreams.this.close();
        }
    }
}
