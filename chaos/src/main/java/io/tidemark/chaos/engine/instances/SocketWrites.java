package io.tidemark.chaos.engine.instances;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordingFile;
import org.jspecify.annotations.Nullable;

/** Records which thread of this JVM writes to which address, with the JDK's Flight Recorder. It sees no contents. */
final class SocketWrites implements AutoCloseable {
    private static final String EVENT = "jdk.SocketWrite";
    private static final String START = "jdk.ThreadStart";

    private final Recording recording = new Recording();
    private final long proberId = Thread.currentThread().getId();
    private final int probePort;
    private boolean seesStreamsOfChannels;

    record Write(long threadId, String thread, Instant time, String host, String address, int port) {}

    /** The start of a thread by another. */
    record Start(String thread, long parentId, String parent, Instant time) {}

    SocketWrites() {
        recording.setName("Tidemark");
        recording.enable(EVENT).withoutThreshold().withoutStackTrace().with("throttle", "off");
        recording.enable(START).withoutStackTrace();
        recording.start();
        probePort = writeThroughAChannel();
    }

    /** Writes in the way that some JDKs do not record. Returns the port that it has written to; 0 if that has failed. */
    private static int writeThroughAChannel() {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SocketChannel channel = SocketChannel.open(server.getLocalSocketAddress())) {
            channel.socket().getOutputStream().write(0);
            return server.getLocalPort();
        } catch (IOException e) {
            return 0;
        }
    }

    /** Returns true if {@link #read} has found that the streams of {@code SocketChannel.socket()} are recorded. */
    boolean seesStreamsOfChannels() {
        return seesStreamsOfChannels;
    }

    /**
     * Ends the recording, and visits its events in no certain order.
     *
     * @param isWatched is asked once for the id and the name of each thread that writes. Most writes are those of the fixture
     */
    void read(BiPredicate<Long, String> isWatched, Consumer<Start> onStart, Consumer<Write> onWrite)
            throws IOException {
        Path file = Files.createTempFile("tidemark-sockets-", ".jfr");
        Map<RecordedThread, Boolean> watched = new IdentityHashMap<>();
        try {
            recording.stop();
            recording.dump(file);
            try (RecordingFile events = new RecordingFile(file)) {
                while (events.hasMoreEvents()) {
                    RecordedEvent event = events.readEvent();
                    String type = event.getEventType().getName();
                    if (type.equals(START)) {
                        RecordedThread parent = event.getThread("parentThread");
                        if (parent != null) {
                            onStart.accept(new Start(
                                    nameOf(event.getThread("thread")),
                                    parent.getJavaThreadId(),
                                    nameOf(parent),
                                    event.getStartTime()));
                        }
                    } else if (type.equals(EVENT)) {
                        RecordedThread thread = event.getThread();
                        seesStreamsOfChannels |= thread != null
                                && thread.getJavaThreadId() == proberId
                                && event.getInt("port") == probePort;
                        if (thread != null
                                && watched.computeIfAbsent(
                                        thread, first -> isWatched.test(thread.getJavaThreadId(), nameOf(thread)))) {
                            onWrite.accept(new Write(
                                    thread.getJavaThreadId(),
                                    nameOf(thread),
                                    event.getStartTime(),
                                    Objects.toString(event.getString("host"), ""),
                                    Objects.toString(event.getString("address"), ""),
                                    event.getInt("port")));
                        }
                    }
                }
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static String nameOf(@Nullable RecordedThread thread) {
        return thread == null ? "" : Objects.toString(thread.getJavaName(), "");
    }

    @Override
    public void close() {
        recording.close();
    }
}
