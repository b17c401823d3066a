package io.tidemark.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.security.Security;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a program without Jackson, and with the SLF4J 1.7 of Apache Kafka beside a logger for SLF4J 2. */
class MissingLibrariesIT {
    @Test
    void clientsOfTheFixtureLogInAndTheStartNamesEachLibraryOnce(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + folder,
                        Program.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().put("CLASSPATH", classPath());
        Process process = command.start();
        try {
            process.waitFor(4, TimeUnit.MINUTES);
        } finally {
            process.destroyForcibly().waitFor();
        }

        assertThat(Files.readString(output, StandardCharsets.ISO_8859_1))
                .contains("stored at offset 0")
                .containsOnlyOnce("<artifactId>slf4j-api</artifactId>")
                .containsOnlyOnce("<artifactId>jackson-databind</artifactId>");
    }

    private static String classPath() throws IOException {
        Stream<Path> own = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(jar -> !isNamed(jar, "jackson-") && !isNamed(jar, "slf4j-api-"));
        try (Stream<Path> ofKafka = Files.list(Path.of(System.getProperty("tidemark.kafka.jars", "target/kafka")))) {
            return Stream.concat(own, ofKafka.filter(jar -> isNamed(jar, "slf4j-api-1.7")))
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    private static boolean isNamed(Path jar, String prefix) {
        return String.valueOf(jar.getFileName()).startsWith(prefix);
    }

    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws Exception {
            Cluster.Builder builder = Cluster.builder()
                    .security(Security.OAUTHBEARER)
                    .user("shop")
                    .authorizer()
                    .topic("orders");
            builder.start().close();
            try (Cluster cluster = builder.start()) {
                cluster.access().allow("shop", AclOperation.WRITE).onTopic("orders");
                long offset = cluster.clients()
                        .producer(String.class, String.class)
                        .send(new ProducerRecord<>("orders", "placed"))
                        .get()
                        .offset();
                System.out.println("stored at offset " + offset);
            }
        }
    }
}
