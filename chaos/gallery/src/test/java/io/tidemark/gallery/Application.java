package io.tidemark.gallery;

import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.gallery.plain.Environment;
import io.tidemark.spring.SpringBootPipeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Starts the instances of an application. */
interface Application {
    AutoCloseable start(Environment environment);

    /** @param consumerConfig what differs from Kafka's defaults */
    default Pipeline.Factory pipeline(String jdbcUrl, boolean hasMistake, Map<String, String> consumerConfig) {
        return instance -> Pipeline.of(() -> {
            Map<String, String> kafka = new HashMap<>(instance.clientConfig());
            kafka.putAll(consumerConfig);
            return start(new Environment(instance.number(), kafka, instance.jdbcUrl("ledger-db", jdbcUrl), hasMistake));
        });
    }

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

        @Override
        public Pipeline.Factory pipeline(String jdbcUrl, boolean hasMistake, Map<String, String> consumerConfig) {
            List<String> all = new ArrayList<>(List.of(properties(jdbcUrl, hasMistake)));
            consumerConfig.forEach((name, value) -> all.add("spring.kafka.consumer.properties." + name + "=" + value));
            return SpringBootPipeline.of(source, all.toArray(String[]::new));
        }

        private String[] properties(String jdbcUrl, boolean hasMistake) {
            return Stream.concat(
                            Stream.of("spring.datasource.url=" + jdbcUrl, "billing.mistake=" + hasMistake),
                            Stream.of(properties))
                    .toArray(String[]::new);
        }
    }
}
