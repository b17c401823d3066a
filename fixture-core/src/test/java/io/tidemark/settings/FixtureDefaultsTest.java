package io.tidemark.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.ReleaseConfigs;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class FixtureDefaultsTest {
    private static final Path PAGE = Path.of("..", "samples", "docs", "settings.md");
    private static final Path SIMULATED =
            Path.of("../broker/src/test/resources/io/tidemark/broker/simulation/fixture-defaults.properties");
    private static final Pattern NAME_IN_FIRST_COLUMN = Pattern.compile("`([a-z.]+)`");

    @Test
    void everyOneIsAConfigOfKafka() {
        FixtureDefaults.forBrokers(3)
                .forEach((name, value) -> ConfigCheck.broker(ReleaseConfigs.of(Map.of()), name, value));
    }

    @Test
    void replicationFactorsFitTheCluster() {
        assertThat(FixtureDefaults.forBrokers(1)).containsEntry("offsets.topic.replication.factor", "1");
        assertThat(FixtureDefaults.forBrokers(5)).containsEntry("offsets.topic.replication.factor", "3");
    }

    @Test
    void theSimulationRunsThemAll() throws Exception {
        Properties simulated = new Properties();
        simulated.load(new StringReader(Files.readString(SIMULATED)));
        Map<String, String> expected = new TreeMap<>();
        Departures.apply(Map.of(Departures.SETTING, "off"), expected);
        expected.replaceAll((switchName, off) -> "true");
        expected.putAll(FixtureDefaults.forBrokers(3));
        expected.putAll(FixtureDefaults.forTieredStorage(3));

        assertThat(simulated).as("the configs in %s", SIMULATED).containsExactlyInAnyOrderEntriesOf(expected);
    }

    @Test
    void theDocsListThemAll() throws Exception {
        Set<String> listed = new TreeSet<>();
        boolean inTable = false;
        for (String line : Files.readAllLines(PAGE)) {
            if (line.startsWith("| property | here |")) {
                inTable = true;
            } else if (inTable && !line.startsWith("|")) {
                break;
            } else if (inTable) {
                Matcher names = NAME_IN_FIRST_COLUMN.matcher(line.split("\\|", -1)[1]);
                while (names.find()) {
                    listed.add(names.group(1));
                }
            }
        }

        assertThat(listed).isEqualTo(FixtureDefaults.forBrokers(3).keySet());
    }
}
