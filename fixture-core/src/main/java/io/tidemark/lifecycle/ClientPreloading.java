package io.tidemark.lifecycle;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Loads the protocol classes of kafka-clients on a free core, once in each JVM. They are three quarters of the classes that
 * the first client needs. They are loaded and verified but not initialized, so none of their code runs.
 */
final class ClientPreloading implements AutoCloseable {
    private static final String PROTOCOL_CLASS = "org/apache/kafka/common/"
            + "(message/\\w+Data(\\$\\w+(?<!Collection))?|errors/\\w+|requests/\\w+(Request|Response))\\.class";

    /** A cold start uses one core, and the JIT compiler another. With only two, preloading would delay it by a quarter. */
    private static final int BUSY_CORES = 2;

    private static final AtomicBoolean WAS_STARTED = new AtomicBoolean();

    private volatile @Nullable Thread thread;
    private volatile boolean isClosed;

    /** Starts unless it has been started in this JVM, or the machine has no free core. */
    void start() {
        // The class loader of a framework may not expect a second thread.
        boolean isPlainClassPath = ClientPreloading.class.getClassLoader() == ClassLoader.getSystemClassLoader();
        if (isPlainClassPath
                && Runtime.getRuntime().availableProcessors() > BUSY_CORES
                && !WAS_STARTED.getAndSet(true)) {
            Thread loading = new Thread(this::loadAll, "tidemark-client-preloading");
            loading.setDaemon(true);
            loading.start();
            thread = loading;
        }
    }

    private void loadAll() {
        try {
            for (String name : protocolClasses()) {
                if (isClosed) {
                    return;
                }
                // The JVM verifies a class before it returns its constructors.
                Objects.requireNonNull(Class.forName(name, false, ClassLoader.getSystemClassLoader())
                        .getConstructors());
            }
        } catch (IOException | ClassNotFoundException | LinkageError e) {
            // A client that needs the class reports the failure.
        }
    }

    /** Returns the names of the classes; none if kafka-clients is not in a jar. */
    private static List<String> protocolClasses() throws IOException {
        URL known = ClassLoader.getSystemResource("org/apache/kafka/common/KafkaException.class");
        if (known == null || !(known.openConnection() instanceof JarURLConnection connection)) {
            return List.of();
        }
        connection.setUseCaches(false);
        try (JarFile jar = connection.getJarFile()) {
            return jar.stream()
                    .map(JarEntry::getName)
                    .filter(Pattern.compile(PROTOCOL_CLASS).asMatchPredicate())
                    .map(file -> file.substring(0, file.lastIndexOf('.')).replace('/', '.'))
                    .toList();
        }
    }

    /** Stops after the current class, and waits until the thread has ended. */
    @Override
    public void close() {
        isClosed = true;
        Thread loading = thread;
        try {
            if (loading != null) {
                loading.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
