package io.tidemark.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.RoutedInstances;
import io.tidemark.chaos.internal.engine.instances.Routes;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.junit5.KafkaCluster;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

@KafkaCluster
class EmbeddedH2IT {
    @EnableAutoConfiguration
    static class Plain {}

    static class Built {
        @Bean
        DataSource dataSource() {
            return new EmbeddedDatabaseBuilder()
                    .setType(EmbeddedDatabaseType.H2)
                    .setName("built")
                    .addScript("shop.sql")
                    .build();
        }
    }

    @Test
    void restartKeepsTheDatabaseThatSpringBootHasNamed(Cluster cluster) {
        assertRestartKeepsRows(
                cluster, SpringBootPipeline.of(Plain.class, "spring.sql.init.schema-locations=classpath:shop.sql"));
    }

    @Test
    void restartKeepsADatabaseThatEndsWithItsLastConnection(Cluster cluster) {
        assertRestartKeepsRows(
                cluster,
                SpringBootPipeline.of(
                        Plain.class,
                        "spring.sql.init.schema-locations=classpath:shop.sql",
                        "spring.datasource.url=jdbc:h2:mem:${random.uuid};MODE=PostgreSQL"));
    }

    @Test
    void builtDatabaseLivesAsLongAsItsRun(Cluster cluster) {
        assertRestartKeepsRows(cluster, SpringBootPipeline.of(Built.class));
        assertRestartKeepsRows(cluster, SpringBootPipeline.of(Built.class));
    }

    @Test
    void servesOnlyItsOwnDatabase(Cluster cluster, @TempDir Path folder) {
        for (String database : List.of("mem:" + UUID.randomUUID(), "file:" + folder.resolve("shop"))) {
            try (RunScope run = new RunScope(cluster, true)) {
                String url = instance(run, new HashSet<>()).jdbcUrl("shop", "jdbc:h2:" + database);
                JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
                jdbc.execute("create table one as select 1");

                assertThat(jdbc.queryForObject("select * from one", Integer.class))
                        .isOne();
                assertThatThrownBy(() -> DriverManager.getConnection(url.replaceFirst("/[^/]*$", "/mem:other")))
                        .isInstanceOf(SQLException.class);
            }
        }
    }

    private static void assertRestartKeepsRows(Cluster cluster, Pipeline.Factory factory) {
        Set<String> routed = new HashSet<>();
        try (RunScope run = new RunScope(cluster, true)) {
            for (int start = 1; start <= 2; start++) {
                SpringBootPipeline pipeline = (SpringBootPipeline) factory.create(instance(run, routed));
                pipeline.start();
                try {
                    JdbcTemplate jdbc = new JdbcTemplate(pipeline.bean(DataSource.class));
                    jdbc.update("insert into payment(id) values ('order')");
                    assertThat(jdbc.queryForList("select id from payment")).hasSize(start);
                    assertThat(routed).containsExactly("database");
                    routed.clear();
                } finally {
                    pipeline.stop();
                }
            }
        }
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("tidemark-h2"));
    }

    private static Pipeline.Instance instance(RunScope run, Set<String> routed) {
        return RoutedInstances.of(run.cluster().bootstrapServers(), "", Map.of(), new Routes() {
            @Override
            public InetSocketAddress addressOf(String name, String host, int port) {
                routed.add(name);
                return new InetSocketAddress(host, port);
            }

            @Override
            public Optional<RunScope> scope() {
                return Optional.of(run);
            }
        });
    }
}
