package io.tidemark.gallery;

import io.tidemark.gallery.plain.Environment;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Starts the instances of an application. */
interface Application {
    AutoCloseable start(Environment environment);

    /** A Spring Boot application. It also reads {@code application.properties}. */
    record SpringBoot(Class<?> source, String... properties) implements Application {
        @Override
        public AutoCloseable start(Environment environment) {
            return new SpringApplicationBuilder(source)
                    .properties(properties(environment.jdbcUrl(), environment.hasMistake()))
                    .properties(
                            "tidemark.instance=" + environment.instance(),
                            "spring.kafka.bootstrap-servers="
                                    + environment.kafka().get("bootstrap.servers"))
                    .run();
        }

        private String[] properties(String jdbcUrl, boolean hasMistake) {
            return Stream.concat(
                            Stream.of("spring.datasource.url=" + jdbcUrl, "billing.mistake=" + hasMistake),
                            Stream.of(properties))
                    .toArray(String[]::new);
        }
    }
}
