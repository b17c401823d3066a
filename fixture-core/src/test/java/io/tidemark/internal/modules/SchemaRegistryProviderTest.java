package io.tidemark.internal.modules;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SchemaRegistryProviderTest {
    @Test
    void missingModuleIsNamed() {
        assertThatThrownBy(SchemaRegistryProvider::find)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("io.tidemark:tidemark-schema-registry");
    }
}
