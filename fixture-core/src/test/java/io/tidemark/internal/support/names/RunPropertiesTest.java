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

    /** Names in the code that a user does not set for a run, besides the configs of the broker. */
    private static final String OTHERS = "tidemark\\.("
            + String.join(
                    "|",
                    // Configs of a cluster.
                    "brokers.stopped|client.stores|config.file|unknown.configs",
                    // Properties of a Spring application.
                    "direct|one-bootstrap-address|route|instance|input|output|group|shared|short-waits",
                    // Entries of reports.
                    "harm|repeat|duplicate|different.answer|risk|timing|unchecked|habits.given|habit.met",
                    "own.client|recovery|unexplained|kind|subject|cure|evidence",
                    "command|failed|incident|incident.stall.ms|incidents.wanted|late",
                    // What Tidemark passes to itself.
                    "given.(key|value).serde",
                    "manners.running|nested|node|properties|repetition|repetition.(incident|trial)|replayed|test")
            + ")";

    @Test
    void theDocsListEachSetting() throws IOException {
        String page = Files.readString(ROOT.resolve("samples/docs/run-settings.md"));

        assertThat(found("(?<=\\n\\| `)tidemark[^`]+", page)).containsExactlyInAnyOrderElementsOf(RunProperties.NAMES);
    }

    @Test
    void theCodeReadsEachSettingAndNoOther() throws IOException {
        Set<String> names = new TreeSet<>();
        for (String module : List.of("fixture-core", "fixture-junit5", "chaos")) {
            collect(ROOT.resolve(module).toFile(), names);
        }

        assertThat(names)
                .filteredOn(name -> !name.matches(OTHERS) && BrokerConfigs.DEFINITION.key(name) == null)
                .as("add a new name to RunProperties.NAMES and run-settings.md, or to OTHERS")
                .containsExactlyInAnyOrderElementsOf(RunProperties.NAMES);
    }

    @Test
    void warnsOnceOfEachUnknownName() {
        List<String> names = List.of(
                "tidemark.manners",
                "tidemark.route.pay",
                "other",
                "tidemark.evidence.dir",
                "tidemark.kafka.release",
                "tidemark.xyz");
        List<String> lines = new ArrayList<>();
        try {
            RunProperties.warnOfUnknown(names, lines::add);
            RunProperties.warnOfUnknown(names, lines::add);
        } finally {
            names.forEach(name -> System.clearProperty("io.tidemark.warned." + name));
        }

        assertThat(lines)
                .map(line -> line.replaceFirst(".* test run\\. ", ""))
                .containsExactly(
                        "Did you mean [tidemark.evidence.directory]?",
                        "Set it as a config of the cluster.",
                        "The settings are " + RunProperties.NAMES + ".");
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
            assertThatThrownBy(() -> RunProperties.refuseTypos(List.of(name)), name)
                    .hasMessageEndingWith("Did you mean [tidemark.manners]?");
        }
    }

    @Test
    void acceptsEachSettingAndTheNamesOfOthers() {
        assertThatCode(() -> {
                    RunProperties.refuseTypos(RunProperties.NAMES);
                    RunProperties.refuseTypos(List.of(
                            "tidemark.replayed", "tidemark.version", "tidemark.route.pay", "tidemark.jar", "manners"));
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

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
