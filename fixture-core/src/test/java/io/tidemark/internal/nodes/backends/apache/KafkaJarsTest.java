package io.tidemark.internal.nodes.backends.apache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaJarsTest {
    @TempDir
    private Path folder;

    private void add(String... names) throws IOException {
        for (String name : names) {
            Files.createFile(folder.resolve(name));
        }
    }

    @Test
    void findsTheVersionAndEveryJar() throws IOException {
        add("kafka_2.13-4.4.0.jar", "kafka-clients-4.4.0.jar", "NOTICE");

        KafkaJars jars = KafkaJars.in(folder);

        assertThat(jars.isBefore(4, 4)).isFalse();
        assertThat(jars.isBefore(4, 5)).isTrue();
        assertThat(jars.isBefore(5, 0)).isTrue();
        assertThat(jars.jars())
                .containsExactly(folder.resolve("kafka-clients-4.4.0.jar"), folder.resolve("kafka_2.13-4.4.0.jar"));
    }

    @Test
    void knowsWhichKafkaIsInConfluentPlatform() throws IOException {
        add("kafka_2.13-8.1.0-ccs.jar", "kafka_2.13-8.1.0-ccs-javadoc.jar");

        KafkaJars jars = KafkaJars.in(folder);

        assertThat(jars.isBefore(4, 1)).isFalse();
        assertThat(jars.isBefore(4, 2)).isTrue();
    }

    @Test
    void saysHowToGetMissingJars() throws IOException {
        add("kafka-clients-4.4.0.jar");

        assertThatIllegalStateException()
                .isThrownBy(() -> KafkaJars.in(folder))
                .withMessageContainingAll(
                        folder.toString(),
                        "maven-antrun-plugin",
                        "<artifactId>kafka_2.13</artifactId>",
                        KafkaJars.FOLDER);
        assertThatIllegalStateException()
                .isThrownBy(() -> KafkaJars.in(folder.resolve("missing")))
                .withMessageContaining(folder.resolve("missing").toString());
    }

    @Test
    void refusesSeveralVersionsAndOldOnes() throws IOException {
        add("kafka_2.13-3.9.2.jar");
        assertThatIllegalStateException()
                .isThrownBy(() -> KafkaJars.in(folder))
                .withMessageContainingAll("kafka_2.13-3.9.2.jar", "4.0 or later");

        add("kafka_2.13-4.4.0.jar");
        assertThatIllegalStateException()
                .isThrownBy(() -> KafkaJars.in(folder))
                .withMessageContainingAll("several versions", "kafka_2.13-3.9.2.jar", "kafka_2.13-4.4.0.jar");
    }
}
