package io.tidemark.beside;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Provides the jars on this class path to the backend that runs Apache Kafka, which expects them in one folder. */
public final class KafkaFolder implements AutoCloseable {
    private static final String PROPERTY = "tidemark.kafka.jars";

    private final List<Path> links;

    private KafkaFolder(List<Path> links) {
        this.links = links;
    }

    /** Links the jars into an empty folder. The backend uses it until this object is closed. */
    public static KafkaFolder in(Path folder) throws IOException {
        List<Path> links = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path jar = Path.of(entry).toAbsolutePath();
            Path link = folder.resolve(jar.getFileName());
            if (entry.endsWith(".jar") && !links.contains(link)) {
                links.add(Files.createSymbolicLink(link, jar));
            }
        }
        System.setProperty(PROPERTY, folder.toString());
        return new KafkaFolder(links);
    }

    @Override
    public void close() throws IOException {
        System.clearProperty(PROPERTY);
        for (Path link : links) {
            Files.delete(link);
        }
    }
}
