package io.tidemark.internal.support.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.config.BrokerConfigs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RunPropertiesTest {
    private static final Path ROOT = Path.of("..");

    private static final String NAME = "(?:(?<=-D)|(?<![\\w/.]))tidemark\\.[\\w.-]*\\w";

    /** Names in the code that a user does not set for a run, besides the configs of the broker. */
    private static final String OTHERS = "tidemark\\.("
            + String.join(
                    "|",
                    // Configs of a cluster.
                    "brokers.stopped|client.stores|config.file|unknown.configs",
                    // Properties of a Spring application.
                    "direct|one-bootstrap-address|route|instance|input|output|group|shared|short-waits",
                    // Entries of reports.
                    "harm|failed|repeat|risk|recovery|timing|unexplained",
                    "allowed|own.client|spared|unchecked|checked",
                    // What Tidemark passes to itself.
                    "given.(key|value).serde",
                    "node|properties|test")
            + ")";

    @Test
    void theDocsListEachSetting() throws IOException {
        String page = Files.readString(ROOT.resolve("samples/docs/settings.md"));
        String text = found("(?s)\\n## Settings of the test run.*?\\n## ", page).getFirst();

        assertThat(found("(?<=\\n\\| `)tidemark[^`]+", text)).containsExactlyInAnyOrderElementsOf(RunProperties.NAMES);
    }

    @Test
    void theCodeReadsEachSettingAndNoOther() throws IOException {
        Set<String> names = new TreeSet<>();
        for (String module : List.of("fixture-core", "fixture-junit5", "chaos")) {
            collect(ROOT.resolve(module).toFile(), names);
        }

        assertThat(names)
                .filteredOn(name -> !name.matches(OTHERS) && BrokerConfigs.DEFINITION.key(name) == null)
                .as("add a new name to RunProperties.NAMES and settings.md, or to OTHERS")
                .containsExactlyInAnyOrderElementsOf(RunProperties.NAMES);
    }

    @Test
    void acceptsEachNameOfTheManual() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path page : files(ROOT.resolve("samples/docs"), ".*\\.md")) {
            names.addAll(found(NAME, Files.readString(page).replace("<name>", "asia")));
        }
        // Two files, a key for loggers, and a prefix.
        names.removeAll(List.of("tidemark.jar", "tidemark.properties", "tidemark.node", "tidemark.plugin"));

        assertThat(names).contains("tidemark.chaos", "tidemark.direct", "tidemark.asia.bootstrap-servers");
        assertThatCode(() -> RunProperties.refuseUnknown(names)).doesNotThrowAnyException();
    }

    @Test
    void theProjectsOwnOptionsAreAccepted() throws IOException {
        String use =
                "(?<=-D|<|System\\.[gs]etProperty\\(\"|\\.get(Integer|Long|Boolean)\\(\")tidemark\\.[\\w.-]*\\w(?![\\w.-])";
        Set<String> names = new TreeSet<>();
        for (Path file : files(ROOT, "(?!Run(ParametersIT|PropertiesTest)).*\\.java|pom\\.xml|soak|verdicts")) {
            String text = Files.readString(file);
            if (text.contains("\"tidemark.") || text.contains("Dtidemark.") || text.contains("<tidemark.")) {
                names.addAll(found(use, text));
            }
        }

        assertThat(names).contains("tidemark.backend");
        assertThatCode(() -> RunProperties.refuseUnknown(names))
                .as("an option of the project's own tests begins with io.tidemark.")
                .doesNotThrowAnyException();
    }

    @Test
    void refusesEachUnknownNameWithThePrefix() {
        List<String> names = List.of(
                "tidemark.manners", "other", "tidemark.evidence.dir", "tidemark.incidents", "Tidemark.Incidents");

        assertThatThrownBy(() -> RunProperties.refuseUnknown(names))
                .message()
                .hasLineCount(3)
                .contains(
                        "Tidemark refuses [Tidemark.Incidents], which is no setting of a test run. Remove it, or use one of "
                                + RunProperties.NAMES,
                        "[tidemark.evidence.dir], which is no setting of a test run. Did you mean [tidemark.evidence.directory]?",
                        "[tidemark.incidents], which is no setting of a test run. Did you mean [tidemark.chaos]?");
    }

    @Test
    void warnsOnceOfAConfigOfTheCluster() {
        List<String> names = List.of("tidemark.departures", "tidemark.route.pay", "log.dirs", "tidemark.kafka.release");
        List<String> lines = new ArrayList<>();
        try {
            RunProperties.warnOfConfigs(names, lines::add);
            RunProperties.warnOfConfigs(names, lines::add);
        } finally {
            names.forEach(name -> System.clearProperty("io.tidemark.warned." + name));
        }

        assertThat(lines)
                .singleElement()
                .asString()
                .contains("[tidemark.kafka.release]", "Set it as a config of the cluster.");
    }

    @Test
    void refusesANameThatIsOneTypoAwayFromASetting() {
        for (String name : List.of(
                "tidemark.maners",
                "tidemark.mannners",
                "tidemark.mannres",
                "tidemark.mannors",
                "tidemrak.manners",
                "tiedmark.manners",
                "Tidemark_Manners",
                "-Dtidemark.manners",
                "\uFEFFtidemark.manners")) {
            assertThatThrownBy(() -> RunProperties.refuseUnknown(List.of(name)), name)
                    .hasMessageEndingWith("Did you mean [tidemark.manners]?");
        }
    }

    @Test
    void acceptsEachSettingAndTheNamesOfOthers() {
        assertThatCode(() -> {
                    RunProperties.refuseUnknown(RunProperties.NAMES);
                    RunProperties.refuseUnknown(List.of(
                            "io.tidemark.replay", "tidemark.version", "tidemark.direct[0]", "tidemark-bom", "manners"));
                })
                .doesNotThrowAnyException();
    }

    private static void collect(File folder, Set<String> names) throws IOException {
        for (File file : Objects.requireNonNull(folder.listFiles())) {
            if (file.getName().matches("target|test|gallery|node_modules|RunProperties.java")) {
                continue;
            }
            if (file.isDirectory()) {
                collect(file, names);
            } else if (file.getName().endsWith(".java")) {
                names.addAll(found("(?<=\")tidemark\\.[\\w.-]*\\w(?=\")", Files.readString(file.toPath())));
            }
        }
    }

    private static List<Path> files(Path folder, String name) {
        List<Path> all = new ArrayList<>();
        for (File file : Objects.requireNonNull(folder.toFile().listFiles())) {
            if (file.isDirectory() && !file.getName().matches("target|build|node_modules|\\.git")) {
                all.addAll(files(file.toPath(), name));
            } else if (file.isFile() && file.getName().matches(name)) {
                all.add(file.toPath());
            }
        }
        return all;
    }

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
