package io.tidemark.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ConfigEffectTest {
    private static final Path PAGE = Path.of("..", "samples", "docs", "settings.md");

    @Test
    void everyConfigThatActsIsRead() throws Exception {
        Set<String> read = read();
        Set<String> unread = new TreeSet<>();
        for (ConfigDefinition definition : definitions()) {
            for (ConfigKey key : definition.keys()) {
                if (key.effect() instanceof ConfigEffect.Acts && !read.contains(key.name())) {
                    unread.add(key.name());
                }
            }
        }

        assertThat(unread)
                .as("configs that no class of the broker reads: implement them, or give their definition the reason why"
                        + " they have no effect")
                .isEmpty();
    }

    @Test
    void noConfigWithoutEffectIsRead() throws Exception {
        Set<String> read = read();
        Set<String> readInVain = new TreeSet<>();
        for (ConfigDefinition definition : definitions()) {
            for (ConfigKey key : definition.keys()) {
                if (!(key.effect() instanceof ConfigEffect.Acts) && read.contains(key.name())) {
                    readInVain.add(key.name());
                }
            }
        }

        assertThat(readInVain)
                .as("configs that are read although their definition says that they have no effect: if they have one"
                        + " now, remove .with(...) from the definition and their names from " + PAGE)
                .isEmpty();
    }

    @Test
    void theDocsListWhatHasNoEffectAndWhatIsRefused() throws Exception {
        ConfigTables tables = new ConfigTables(definitions());

        assertThat(Files.readString(PAGE).replace("\r\n", "\n"))
                .as("the tables in %s must match the definitions: copy the expected text there", PAGE)
                .contains(tables.withoutEffect())
                .contains(tables.refused());
    }

    /**
     * Returns the names of the configs that are read. A topic config that is read also counts for the broker configs
     * that supply its default.
     */
    private static Set<String> read() throws Exception {
        Set<String> read = new HashSet<>(ConfigReads.strings());
        for (ConfigKey key : TopicConfigs.DEFINITION.keys()) {
            if (read.contains(key.name())) {
                key.synonyms().forEach(synonym -> read.add(synonym.name()));
            }
        }
        return read;
    }

    private static ConfigDefinition[] definitions() {
        return new ConfigDefinition[] {
            BrokerConfigs.DEFINITION,
            TopicConfigs.DEFINITION,
            GroupConfigs.DEFINITION,
            ClientMetricsConfigs.DEFINITION,
            ReplicationKeys.dynamicOnly()
        };
    }
}
