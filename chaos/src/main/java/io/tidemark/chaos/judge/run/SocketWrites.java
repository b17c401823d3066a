package io.tidemark.chaos.judge.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordingFile;

/** Records which thread of this JVM writes to which address, with the JDK's Flight Recorder. It sees no contents. */
final class SocketWrites implements AutoCloseable {
    private static final String EVENT = "jdk.SocketWrite";

    private final Recording recording = new Recording();

    record Write(long threadId, String thread, Instant time, String host, String address, int port) {}

    SocketWrites() {
        recording.setName("Tidemark");
        recording.enable(EVENT).withoutThreshold().withoutStackTrace().with("throttle", "off");
        recording.start();
    }

    /** Ends the recording, and visits its writes. */
    void read(Consumer<Write> visit) throws IOException {
        Path file = Files.createTempFile("tidemark-sockets-", ".jfr");
        try {
            recording.stop();
            recording.dump(file);
            try (RecordingFile events = new RecordingFile(file)) {
                while (events.hasMoreEvents()) {
                    RecordedEvent event = events.readEvent();
                    RecordedThread thread = event.getEventType().getName().equals(EVENT) ? event.getThread() : null;
                    if (thread != null) {
                        visit.accept(new Write(
                                thread.getJavaThreadId(),
                                Objects.toString(thread.getJavaName(), ""),
                                event.getStartTime(),
                                Objects.toString(event.getString("host"), ""),
                                Objects.toString(event.getString("address"), ""),
                                event.getInt("port")));
                    }
                }
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    @Override
    public void close() {
        recording.close();
    }
}
