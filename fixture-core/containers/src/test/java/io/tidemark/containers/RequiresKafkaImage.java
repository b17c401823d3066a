package io.tidemark.containers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testcontainers.images.builder.ImageFromDockerfile;

/**
 * Makes an image with the layout and the user of {@code apache/kafka} before a test class, from the published jars, because the tests
 * cannot rely on a registry. The build names it for the tests, in {@link ContainerOptions#KAFKA_IMAGE_PROPERTY}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RequiresKafkaImage.Maker.class)
public @interface RequiresKafkaImage {
    final class Maker implements BeforeAllCallback {
        /** The build of the module above this one has copied the jars there. */
        private static final Path JARS = Path.of("../target/kafka");

        @Override
        public void beforeAll(ExtensionContext context) {
            new ImageFromDockerfile(ContainerOptions.APACHE_KAFKA.image(), false)
                    .withFileFromPath("libs", JARS)
                    .withDockerfileFromBuilder(file -> file.from(ContainerOptions.DEFAULT.image())
                            .copy("libs", "/opt/kafka/libs")
                            .user("1000")
                            .build())
                    .get();
        }
    }
}
