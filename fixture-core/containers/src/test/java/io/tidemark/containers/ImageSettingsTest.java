package io.tidemark.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The system properties for images. A JVM reads them once, so the test starts one. */
class ImageSettingsTest {
    @Test
    void propertiesNameTheImages() throws IOException {
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dtidemark.containers.image=own-java",
                        "-Dtidemark.kafka.image=own-kafka",
                        "-cp",
                        System.getProperty("java.class.path"),
                        PrintImages.class.getName())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(new String(jvm.getInputStream().readAllBytes(), UTF_8)).contains("own-java own-kafka");
        } finally {
            jvm.destroyForcibly().onExit().join();
        }
    }

    static final class PrintImages {
        private PrintImages() {}

        public static void main(String[] arguments) {
            System.out.println(ContainerOptions.DEFAULT.image() + " " + ContainerOptions.APACHE_KAFKA.image());
        }
    }
}
