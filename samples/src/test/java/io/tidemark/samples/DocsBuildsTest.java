package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the documents say about builds agrees with the poms and with the samples that {@code .ci/release} runs. */
class DocsBuildsTest {
    private static final String MAVEN =
            "<groupId>io\\.tidemark</groupId>\\s*<artifactId>(.+?)</artifactId>.*\\s*<version>(.+?)</version>";
    private static final String GRADLE = "\"io\\.tidemark:([\\w-]+):(.+?)\"";
    private static final String ANY_ARTIFACT = "<artifactId>([^<]+)</artifactId>\\s*<version>([^<]+)</version>";

    @Test
    void readmeHasTheSameCoordinatesForGradleAndMaven() throws IOException {
        String readme = read("README.md");

        assertThat(coordinates(GRADLE, readme)).isNotEmpty().isEqualTo(coordinates(MAVEN, readme));
    }

    @Test
    void allCoordinatesArePublishedInThisVersion() throws IOException {
        StringBuilder text = new StringBuilder(read("samples/compatibility/modular/pom.xml"));
        for (Path page : DocsTest.pages()) {
            text.append(Files.readString(page));
        }
        for (String recipe : recipes()) {
            text.append(pomOf(recipe));
        }
        String version = all("<version>(.+)</version>", read("pom.xml")).get(0);
        List<String> published = publishedPoms().stream()
                .map(pom -> artifact(pom) + ":" + version)
                .toList();

        assertThat(coordinates(MAVEN, text.toString())).isSubsetOf(published);
        assertThat(coordinates(GRADLE, text.toString())).isSubsetOf(published);
    }

    /** The builds for Spring Boot have no sample: {@code .ci/first-test gradle} runs them from the page. */
    @Test
    void kotlinSnippetsArePiecesOfTheGradleSample() throws IOException {
        String sample = read("samples/compatibility/gradle/build.gradle.kts")
                + read("samples/compatibility/gradle/src/test/kotlin/com/example/orders/OrdersTest.kt");

        assertThat(all("(?s)```kotlin\n(.*?)```", read("samples/docs/new-project.md")))
                .filteredOn(snippet -> !snippet.contains("org.springframework.boot"))
                .isNotEmpty()
                .allSatisfy(snippet -> assertThat(sample).contains(snippet));
    }

    @Test
    void everyRecipeIsInTheIndex() throws IOException {
        List<String> listed = all("]\\(\\.\\./recipes/(.+?)\\)", read("samples/docs/recipes.md"));

        assertThat(listed).isNotEmpty().containsExactlyInAnyOrderElementsOf(recipes());
    }

    @Test
    void recipesHaveTheVersionsOfTheGuide() throws IOException {
        List<String> guide = coordinates(ANY_ARTIFACT, read("samples/docs/new-project.md"));
        List<String> names = guide.stream().map(DocsBuildsTest::withoutVersion).toList();

        for (String recipe : recipes()) {
            assertThat(coordinates(ANY_ARTIFACT, pomOf(recipe)))
                    .as("the versions in the pom of the recipe %s", recipe)
                    .filteredOn(artifact -> names.contains(withoutVersion(artifact)))
                    .isNotEmpty()
                    .isSubsetOf(guide);
        }
    }

    @Test
    void moduleNamesAreTheDocumentedOnes() throws IOException {
        String page = read("samples/docs/versions.md");
        for (String pom : publishedPoms()) {
            for (String name : all("<module.name>(.+)</module.name>", pom)) {
                assertThat(page).contains("| `" + artifact(pom) + "` | `" + name + "` |");
            }
        }
    }

    private static List<String> recipes() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("recipes"))) {
            return folders.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .toList();
        }
    }

    private static String pomOf(String recipe) throws IOException {
        return read("samples/recipes/" + recipe + "/pom.xml");
    }

    private static String withoutVersion(String artifact) {
        return artifact.substring(0, artifact.indexOf(':'));
    }

    private static List<String> publishedPoms() throws IOException {
        List<String> poms = new ArrayList<>();
        for (String module : all("<module>(.+)</module>", read("pom.xml"))) {
            poms.add(read(module + "/pom.xml"));
        }
        return poms.stream().filter(pom -> pom.contains("<release.skip>false")).toList();
    }

    private static String artifact(String pom) {
        return all("</parent>\\s*<artifactId>(.+)</artifactId>", pom).get(0);
    }

    private static List<String> coordinates(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1) + ":" + match.group(2))
                .toList();
    }

    private static List<String> all(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String read(String file) throws IOException {
        return Files.readString(DocsTest.ROOT.resolve(file)).replace("\r\n", "\n");
    }
}
