package io.tidemark.chaos.internal.engine.sockets;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordedThreadGroup;
import jdk.jfr.consumer.RecordingFile;
import org.jspecify.annotations.Nullable;

/**
 * Records which thread of this JVM writes to which address, with the JDK's Flight Recorder. It sees no contents. Used by one thread at
 * a time.
 */
public final class SocketWrites implements AutoCloseable {
    private static final String WRITE = "jdk.SocketWrite";
    private static final String START = "jdk.ThreadStart";

    /** The JDK's group of the threads that carry virtual threads. */
    private static final String CARRIERS = "CarrierThreads";

    private final ClassLoader project;
    private final Map<String, Boolean> projectClasses = new HashMap<>();
    private Recording recording = started();

    /** A thread, which may have ended. */
    public record Writer(long id, String name) {}

    /** @param isOfTask tells whether a pool has run it in a single task, with code of the user's project. That takes time */
    public record Write(Writer thread, Instant time, Peer peer, BooleanSupplier isOfTask) {}

    /**
     * The start of a thread by another.
     *
     * @param isParentKnown false if the parent is missing, or has only carried the virtual thread that has done it
     */
    public record Start(Writer thread, Writer parent, Instant time, boolean isParentKnown) {}

    /** @param project finds the classes of the application and of its tests */
    public SocketWrites(ClassLoader project) {
        this.project = project;
    }

    private static Recording started() {
        Recording recording = new Recording();
        recording.setName("Tidemark");
        recording.enable(WRITE).withoutThreshold().withStackTrace().with("throttle", "off");
        recording.enable(START).withoutStackTrace();
        recording.start();
        return recording;
    }

    /**
     * Visits the events since the last call, in no certain order, while the recording goes on. Those at the moment of a call come twice.
     *
     * @param isWatched is asked once for each thread that writes. Most writes are those of the fixture
     */
    public void read(Predicate<Writer> isWatched, Consumer<Start> onStart, Consumer<Write> onWrite) throws IOException {
        Path file = Files.createTempFile("tidemark-sockets-", ".jfr");
        try {
            Recording next = started();
            try (Recording ended = recording) {
                recording = next;
                ended.stop();
                ended.dump(file);
            }
            visit(file, isWatched, onStart, onWrite);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private void visit(Path file, Predicate<Writer> isWatched, Consumer<Start> onStart, Consumer<Write> onWrite)
            throws IOException {
        Map<RecordedThread, Boolean> watched = new IdentityHashMap<>();
        Map<RecordedStackTrace, Boolean> tasks = new IdentityHashMap<>();
        try (RecordingFile events = new RecordingFile(file)) {
            while (events.hasMoreEvents()) {
                RecordedEvent event = events.readEvent();
                String type = event.getEventType().getName();
                if (type.equals(START)) {
                    onStart.accept(new Start(
                            writerOf(event.getThread("thread")),
                            writerOf(event.getThread("parentThread")),
                            event.getStartTime(),
                            runsOwnCode(event.getThread("parentThread"))));
                } else if (type.equals(WRITE)
                        && watched.computeIfAbsent(event.getThread(), thread -> isWatched.test(writerOf(thread)))) {
                    onWrite.accept(new Write(
                            writerOf(event.getThread()),
                            event.getStartTime(),
                            new Peer(
                                    Objects.toString(event.getString("host"), ""),
                                    Objects.toString(event.getString("address"), ""),
                                    event.getInt("port")),
                            () -> tasks.computeIfAbsent(event.getStackTrace(), this::isOfTask)));
                }
            }
        }
    }

    private static boolean runsOwnCode(@Nullable RecordedThread thread) {
        RecordedThreadGroup group = thread == null ? null : thread.getThreadGroup();
        return group != null && !CARRIERS.equals(group.getName());
    }

    private static Writer writerOf(@Nullable RecordedThread thread) {
        return thread == null
                ? new Writer(-1, "")
                : new Writer(thread.getJavaThreadId(), Objects.toString(thread.getJavaName(), ""));
    }

    private boolean isOfTask(@Nullable RecordedStackTrace stack) {
        List<RecordedMethod> methods = stack == null
                ? List.of()
                : stack.getFrames().stream().map(RecordedFrame::getMethod).toList();
        return (has(methods, ThreadPoolExecutor.class, "runWorker") || has(methods, ForkJoinWorkerThread.class, "run"))
                && !has(methods, FutureTask.class, "runAndReset")
                && methods.stream()
                        .anyMatch(method ->
                                projectClasses.computeIfAbsent(method.getType().getName(), this::isOfProject));
    }

    private static boolean has(List<RecordedMethod> methods, Class<?> type, String name) {
        return methods.stream()
                .anyMatch(method -> method.getName().equals(name)
                        && method.getType().getName().equals(type.getName()));
    }

    /** Libraries, build tools and IDEs come in jars, and the project in folders. A lambda counts as the class that has it. */
    private boolean isOfProject(String type) {
        URL file = project.getResource(type.replaceFirst("\\$\\$.*", "").replace('.', '/') + ".class");
        return file != null && file.getProtocol().equals("file");
    }

    @Override
    public void close() {
        recording.close();
    }
}
