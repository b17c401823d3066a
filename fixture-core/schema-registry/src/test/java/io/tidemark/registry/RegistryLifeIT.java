package io.tidemark.registry;

import static io.tidemark.registry.Schemas.EMPTY;
import static io.tidemark.registry.Schemas.WITHOUT_DEFAULT;
import static io.tidemark.registry.Schemas.WITH_DEFAULT;
import static io.tidemark.registry.Schemas.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.security.Security;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RegistryLifeIT {
    private static final RegistrySpec DECLARED = SchemaRegistry.spec().schema("a", EMPTY);

    @Test
    @KafkaCluster(brokers = 3, schemaRegistry = true, security = Security.PLAIN)
    void stateSurvivesTheLeaderOfItsTopicAndTheRegistry(Cluster cluster, Chaos chaos, SchemaRegistry first) {
        first.subject("a").register(EMPTY);
        first.subject("a").compatibility(Compatibility.FULL);
        cluster.services().stop(first);
        chaos.stop(cluster.partition("_schemas", 0).snapshot().leader().orElseThrow());

        SchemaRegistry second = cluster.services().start(SchemaRegistry.spec().plain409());

        assertThat(second.subject("a")).hasLatestSchema(EMPTY).hasCompatibility(Compatibility.FULL);
        new Rest(second.url()).register("a", WITHOUT_DEFAULT).hasError(409);
        assertThat(second.subject("b").register(WITH_DEFAULT).id()).isEqualTo(2);
        second.restart();
        assertThat(second.subjects()).containsExactly("a", "b");
    }

    @Test
    void resetLeavesTheDeclaredSchemasAndCloseLeavesNothing() {
        Rest rest;
        try (Cluster cluster = Cluster.builder().service(DECLARED).start()) {
            SchemaRegistry registry = cluster.services().get(SchemaRegistry.class);
            rest = new Rest(registry.url());
            assertThat(rest.register("b", WITH_DEFAULT).id()).isEqualTo(2);
            rest.register("c", json("'title':'" + "x".repeat(1_100_000) + "'")).hasError(42209);
            cluster.services().faults(registry, fault -> {}).away();

            cluster.reset();

            assertThat(rest.send("GET /subjects").text()).isEqualTo("['a']");
            assertThatThrownBy(() -> cluster.services().start(DECLARED)).hasMessageContaining("already has");
        }
        await("the threads of the server end")
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .map(Thread::getName)
                        .noneMatch(
                                name -> name.startsWith("tidemark-schema-registry") || name.equals("HTTP-Dispatcher")));
    }

    @Test
    void wrongDeclarationIsNamed() {
        assertThatThrownBy(() -> Cluster.builder()
                        .service(DECLARED.schema("a", WITHOUT_DEFAULT))
                        .start())
                .hasMessageContainingAll("declared schema of subject [a]", "READER_FIELD_MISSING_DEFAULT_VALUE");
        assertThatThrownBy(() -> SchemaSource.file("missing.avsc")).hasMessageContaining("[missing.avsc]");
        assertThatThrownBy(() -> SchemaSource.file("order.xml")).hasMessageContaining(".avsc, .json or .proto");
    }

    @Test
    @KafkaCluster(schemaRegistry = true)
    void registryOfARunningClusterIsLeftAlone(Cluster owner, SchemaRegistry existing) {
        try (Cluster guest = Cluster.builder()
                .bootstrapServers(owner.bootstrapServers())
                .service(DECLARED)
                .start()) {
            SchemaRegistry registry = guest.services().get(SchemaRegistry.class);
            registry.restart();
            assertThat(registry.subjects()).containsExactly("a");
        }

        existing.restart();
        assertThat(existing.subjects()).isEmpty();
        await("the topic of the guest is deleted").until(() -> owner.topics().equals(List.of("_schemas")));
    }

    @Test
    @Tag("slow")
    @KafkaCluster(schemaRegistry = true)
    void onlyChangesNeedTheBrokers(Chaos chaos, SchemaRegistry registry) {
        Rest rest = new Rest(registry.url());
        rest.register("a", EMPTY);
        chaos.kill(1);

        rest.register("a", WITH_DEFAULT).hasError(50002, "_schemas");
        assertThat(rest.register("a", EMPTY).id()).isEqualTo(1);
        chaos.heal();
        assertThat(rest.register("a", WITH_DEFAULT).id()).isEqualTo(2);
    }
}
