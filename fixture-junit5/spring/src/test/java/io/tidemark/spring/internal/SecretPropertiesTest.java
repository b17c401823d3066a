package io.tidemark.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.internal.content.secrets.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class SecretPropertiesTest {
    @Test
    void theValuesOfSecretPropertiesBecomeKnown() {
        List<String> asked = new ArrayList<>();
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        "test",
                        Map.of(
                                "spring.datasource.password", "${UNSET_PASSWORD:of-property-1}",
                                "spring.data.redis.url", "redis://shop:of-property-2@cache",
                                "shop.api-key", (Supplier<Object>) () -> "of-property-3",
                                "shop.port", (Supplier<Object>) () -> asked.add("port"),
                                "shop.topic", "of-property-4")));

        SecretProperties.note(environment);

        assertThat(Secrets.KNOWN.hide("of-property-1 of-property-2 of-property-3 of-property-4"))
                .isEqualTo("hidden hidden hidden of-property-4");
        assertThat(asked).isEmpty();
    }
}
