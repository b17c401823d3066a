package io.tidemark.junit5.internal.nested;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarFile;

/** Reads files from the folders and jars of a class path. Jars stay open until this object is closed. Thread-safe. */
final class ClassPathFiles implements AutoCloseable {
    private final Map<String, JarFile> jars = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    /** Reads a class file without the JDK's cache of jar connections, which would never close the jars. */
    byte[] read(URL source) throws IOException {
        URLConnection connection = source.openConnection();
        connection.setUseCaches(false);
        try {
            if (source.getProtocol().equals("file")) {
                return Files.readAllBytes(Path.of(source.toURI()));
            }
            if (!isClosed
                    && connection instanceof JarURLConnection inJar
                    && inJar.getJarFileURL().getProtocol().equals("file")) {
                JarFile jar = open(inJar.getJarFileURL());
                try (InputStream in = jar.getInputStream(jar.getEntry(inJar.getEntryName()))) {
                    return in.readAllBytes();
                }
            }
        } catch (URISyntaxException e) {
            throw new IOException("Not a valid file URL: " + source, e);
        }
        try (InputStream in = connection.getInputStream()) {
            return in.readAllBytes();
        }
    }

    private JarFile open(URL jar) throws IOException, URISyntaxException {
        try {
            Path file = Path.of(jar.toURI());
            return jars.computeIfAbsent(jar.toExternalForm(), url -> {
                try {
                    return new JarFile(file.toFile());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        for (JarFile jar : jars.values()) {
            jar.close();
        }
    }
}
