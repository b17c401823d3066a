package io.tidemark.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Checks that no test class of the repository is left out by the README's command, the gate and the night. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TestTiersTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern TAG = Pattern.compile("(?m)^ *@Tag\\(\"(.*)\"\\)");
    private static final Pattern TEST =
            Pattern.compile("(?m)^    @(Test|ParameterizedTest|RepeatedTest|TestFactory)\\b");
    private static final Pattern CONCRETE = Pattern.compile("(?m)^(?:public |final )*class (\\w+)");
    private static final Pattern SUPERCLASS = Pattern.compile("(?m)^[a-z ]*class \\w+ extends (\\w+)");

    private final List<Source> sources = matches(MODULE, read(ROOT.resolve("pom.xml")))
            .distinct()
            .map(ROOT::resolve)
            .flatMap(module -> filesIn(module.resolve("src/test/java"))
                    .map(file ->
                            new Source(module, file.getFileName().toString().replace(".java", ""), read(file))))
            .toList();
    private final Map<String, List<Source>> byName = sources.stream().collect(Collectors.groupingBy(Source::name));

    private record Source(Path module, String name, String text) {
        @Override
        public String toString() {
            return name + " in " + module;
        }
    }

    @Test
    void everyTagBelongsToATier() {
        assertThat(sources.stream().flatMap(source -> matches(TAG, source.text())))
                .as("the tags that CONTRIBUTING.md explains")
                .containsOnly("slow", "stores", "lint", "long", "backends");
    }

    @Test
    void everyTestClassIsFoundByMavenOrNamedByWhatRunsIt() {
        String scripts = filesIn(ROOT.resolve(".ci"))
                .filter(file -> !file.toString().matches(".*\\.(zip|md)"))
                .map(TestTiersTest::read)
                .collect(Collectors.joining());
        List<Source> tests = sources.stream()
                .filter(source -> CONCRETE.matcher(source.text()).find() && hasTests(source))
                .toList();

        assertThat(tests).hasSizeGreaterThan(500);
        assertThat(tests)
                .filteredOn(test -> !isFoundByMaven(test) && !isNamedIn(scripts, test) && !isLaunchedByAnother(test))
                .as("classes that never run. Name a class XTest, or XIT in a module with Failsafe")
                .isEmpty();
    }

    @Test
    void storedDataIsOpenedInTheGate() {
        assertThat(sources)
                .filteredOn(source -> source.name().startsWith("Stored"))
                .isNotEmpty()
                .allSatisfy(source -> assertThat(matches(TAG, source.text())).isSubsetOf("slow", "stores"));
    }

    private boolean hasTests(Source source) {
        return TEST.matcher(source.text()).find()
                || matches(SUPERCLASS, source.text())
                        .filter(name -> !name.equals(source.name()))
                        .flatMap(name -> byName.getOrDefault(name, List.of()).stream())
                        .anyMatch(this::hasTests);
    }

    private static boolean isFoundByMaven(Source test) {
        return test.name().endsWith("Test")
                || (test.name().endsWith("IT")
                        && read(test.module().resolve("pom.xml")).contains("maven-failsafe-plugin"));
    }

    private static boolean isNamedIn(String scripts, Source test) {
        return Pattern.compile("\\b" + test.name() + "\\b").matcher(scripts).find();
    }

    private boolean isLaunchedByAnother(Source test) {
        return sources.stream()
                .anyMatch(other -> !other.equals(test)
                        && Stream.of(".class", ".CLASSES")
                                .anyMatch(end -> other.text().contains(test.name() + end)));
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(result -> result.group(1));
    }

    private static Stream<Path> filesIn(Path folder) {
        if (!Files.isDirectory(folder)) {
            return Stream.empty();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
