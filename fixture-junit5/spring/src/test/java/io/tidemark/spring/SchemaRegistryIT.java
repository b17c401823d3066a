package io.tidemark.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.junit5.KafkaCluster;
import io.tidemark.registry.SchemaRegistry;
import io.tidemark.schemas.Schema;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@DirtiesContext
@SpringJUnitConfig(SchemaRegistryIT.NoBeans.class)
@KafkaCluster(schemas = @Schema(subject = "bills-value", file = "bill.json"))
class SchemaRegistryIT {
    static class NoBeans {}

    @Test
    void applicationGetsTheAddressOfTheRegistry(ApplicationContext application, SchemaRegistry registry) {
        assertThat(application.getEnvironment().getProperty("spring.kafka.properties.schema.registry.url"))
                .isEqualTo(registry.url());
        assertThat(registry.subject("bills-value")).hasVersions(1);
    }
}
