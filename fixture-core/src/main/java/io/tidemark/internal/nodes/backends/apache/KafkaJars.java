package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.text.UserText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The jars of one version of Apache Kafka's server or of Kafka Connect, with everything that they depend on.
 *
 * <pre>{@code
 * List<Path> classPath = KafkaJars.ofConnect().jars();
 * }</pre>
 *
 * @param jars all jars of the folder, sorted by name
 * @param major the first number of the version
 * @param minor the second number of the version
 */
public record KafkaJars(List<Path> jars, int major, int minor) {
    /** The system property that names the folder. */
    static final String FOLDER = "tidemark.kafka.jars";

    private static final String DEFAULT_NAME = "kafka";
    private static final int OLDEST_MAJOR = 4;
    private static final String VERSION = "-(\\d+)\\.(\\d+)\\.\\d+(-\\w+)?\\.jar";

    /** The versions of Confluent Platform are ahead of Kafka's by this number: 8.1.0-ccs is Kafka 4.1. */
    private static final int CONFLUENT_AHEAD = 4;

    private static final String REMEDY = """
            Let the build copy Apache Kafka there, for example with Maven:

              <plugin>
                <artifactId>maven-antrun-plugin</artifactId>
                <version>3.2.0</version>
                <dependencies>
                  <dependency>
                    <groupId>org.apache.kafka</groupId>
                    <artifactId>ARTIFACT</artifactId>
                    <version>4.4.0</version>
                  </dependency>
                  <dependency>
                    <groupId>org.slf4j</groupId>
                    <artifactId>slf4j-simple</artifactId>
                    <version>1.7.36</version>
                  </dependency>
                </dependencies>
                <executions>
                  <execution>
                    <phase>process-test-resources</phase>
                    <goals><goal>run</goal></goals>
                    <configuration>
                      <target>
                        <copy todir="${project.build.directory}/kafka" flatten="true">
                          <path refid="maven.plugin.classpath"/>
                        </copy>
                      </target>
                    </configuration>
                  </execution>
                </executions>
              </plugin>

            Or set the system property tidemark.kafka.jars to the folder [libs] of an Apache Kafka distribution.""";

    public KafkaJars {
        jars = List.copyOf(jars);
    }

    /** Returns the configured folder, or else the folder {@code kafka} in the output of the build. */
    static Path folder() {
        String configured = System.getProperty(FOLDER);
        if (configured != null) {
            return Path.of(UserText.strip(configured));
        }
        Path gradle = Path.of("build", DEFAULT_NAME);
        return Files.isDirectory(gradle) ? gradle : Path.of("target", DEFAULT_NAME);
    }

    /** @throws IllegalStateException if the folder has no server of Apache Kafka, or not exactly one version of it */
    static KafkaJars in(Path folder) {
        return in(folder, "kafka_2.13", "This test is to run on Apache Kafka, but there is no jar of its server");
    }

    /**
     * Returns the jars for a worker of Kafka Connect, which are in the same folder as those of the server.
     *
     * @throws IllegalStateException if the folder has no Kafka Connect, or not exactly one version of it
     */
    public static KafkaJars ofConnect() {
        return in(folder(), "connect-runtime", "This test needs Kafka Connect, but there is no jar of its worker");
    }

    private static KafkaJars in(Path folder, String artifact, String ifMissing) {
        // Old servers were also built for other versions of Scala.
        Pattern name = Pattern.compile(artifact.replace("_2.13", "_2\\.\\d+") + VERSION);
        Path absolute = folder.toAbsolutePath().normalize();
        List<Path> jars = jarsIn(absolute);
        List<Matcher> servers = jars.stream()
                .map(jar -> name.matcher(jar.getFileName().toString()))
                .filter(Matcher::matches)
                .toList();
        if (servers.isEmpty()) {
            throw new IllegalStateException(ifMissing + ", " + artifact + "-<version>.jar, in [" + absolute + "]. "
                    + REMEDY.replace("ARTIFACT", artifact));
        }
        if (servers.size() > 1) {
            throw new IllegalStateException("The folder [" + absolute + "] has several versions of Apache Kafka: "
                    + servers.stream().map(Matcher::group).toList()
                    + "; expected one. Delete the folder, and let the build fill it again");
        }
        Matcher server = servers.getFirst();
        boolean isConfluent = "-ccs".equals(server.group(3)) || "-ce".equals(server.group(3));
        int major = Integer.parseInt(server.group(1)) - (isConfluent ? CONFLUENT_AHEAD : 0);
        if (major < OLDEST_MAJOR) {
            throw new IllegalStateException("The folder [" + absolute + "] has [" + server.group()
                    + "]; expected Apache Kafka " + OLDEST_MAJOR + ".0 or later");
        }
        return new KafkaJars(jars, major, Integer.parseInt(server.group(2)));
    }

    /**
     * Returns the folder that an image has, of those in which images have Kafka's jars.
     *
     * @throws IllegalStateException if it has none
     */
    static Path ofImage(List<Path> folders) {
        return folders.stream()
                .filter(folder -> !jarsIn(folder).isEmpty())
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("This image has no Apache Kafka, whose jars would be in one of "
                                + folders + ". Use an image with the layout of apache/kafka or confluentinc/cp-kafka"));
    }

    /** Returns true if the version is older than the given one. */
    boolean isBefore(int otherMajor, int otherMinor) {
        return major < otherMajor || (major == otherMajor && minor < otherMinor);
    }

    private static List<Path> jarsIn(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list the jars of Apache Kafka in [" + folder + "]", e);
        }
    }
}
