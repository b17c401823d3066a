package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Every Java snippet of the README and of the pages in {@code samples/docs} is tested. It is either a piece of a test, word
 * for word, or a complete file, which {@code .ci/first-test} pastes into an empty project.
 */
class DocsTest {
    static final Path ROOT = Path.of("..");

    /** The folders whose files contain pieces, each between two markers. */
    private static final List<Path> SOURCES = List.of(
            Path.of("src"),
            Path.of("connect", "src"),
            ROOT.resolve("chaos").resolve("connect").resolve("src"),
            ROOT.resolve("chaos").resolve("gallery").resolve("src"),
            ROOT.resolve("chaos").resolve("src"),
            Path.of("compatibility", "modular", "src"),
            Path.of("spring", "src"),
            ROOT.resolve("fixture-junit5").resolve("spring").resolve("src"),
            ROOT.resolve("fixture-junit5").resolve("drop-in").resolve("src"),
            Path.of("quarkus", "src"),
            Path.of("micronaut", "src"),
            ROOT.resolve("fixture-core").resolve("containers").resolve("src"),
            ROOT.resolve("fixture-junit5").resolve("src"));

    /** The tests from which the README's table quotes single lines. */
    private static final List<Path> QUOTED = List.of(
            Path.of("src/test/java/io/tidemark/samples/DemoIT.java"),
            Path.of("src/test/java/io/tidemark/samples/DocsFeaturesIT.java"),
            Path.of("src/test/java/io/tidemark/samples/DocsRecordsIT.java"),
            Path.of("src/test/java/io/tidemark/samples/CloudNetworkIT.java"),
            ROOT.resolve("fixture-core/containers/src/test/java/io/tidemark/containers/ContainerBackendIT.java"));

    private static final String START = "// docs: ";
    private static final String END = "// docs: end";
    private static final Pattern PACKAGE = Pattern.compile("package [\\w.]+;\n\n");
    private static final Pattern GUIDE = Pattern.compile("(?ms)^## Guide$.*?^## ");
    private static final Pattern LINK = Pattern.compile("]\\((\\S+\\.md)\\):");
    private static final Pattern OTHER_CHECKS = Pattern.compile("(?i)replay|kill ?test|near miss|HistoryChecker");

    @Test
    void everySnippetIsAPieceOfATest() throws IOException {
        List<String> pieces = new ArrayList<>();
        for (Path folder : SOURCES) {
            for (Path source : files(folder, ".java")) {
                pieces.addAll(pieces(Files.readAllLines(source)).values());
            }
        }
        Set<String> snippets = new LinkedHashSet<>();
        for (Path page : pages()) {
            for (String snippet : snippets(Files.readAllLines(page))) {
                if (isCompleteFile(snippet)) {
                    // A file that other tests need too has a copy in another package, which must stay equal.
                    pieces.remove(PACKAGE.matcher(snippet).replaceFirst(""));
                } else {
                    snippets.add(snippet);
                }
            }
        }

        assertThat(snippets)
                .as(
                        "the Java snippets of %s; copy the pieces that begin with [%s] in %s there",
                        pages(), START, SOURCES)
                .containsExactlyInAnyOrderElementsOf(pieces);
    }

    @Test
    void everyRowOfTheReadmesTableIsALineOfATest() throws IOException {
        List<String> tested = new ArrayList<>();
        for (Path source : QUOTED) {
            for (String line : Files.readAllLines(source)) {
                // A row leaves out the variable that gets the result, and the semicolon.
                tested.add("`" + line.strip().replaceAll("^[\\w ]+ = |;$", "") + "`");
            }
        }
        List<String> rows = Files.readAllLines(ROOT.resolve("README.md")).stream()
                .dropWhile(line -> !line.equals("| to | write |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(row -> row.split("\\|", -1)[2].strip())
                .toList();

        assertThat(rows)
                .isNotEmpty()
                .filteredOn(row -> !tested.contains(row))
                .as("rows of the README that are no line of %s", QUOTED)
                .isEmpty();
    }

    @Test
    void theReadmeCountsApacheKafkasTestsAsTheirListDoes() throws IOException {
        List<String> results = Files.readAllLines(ROOT.resolve("broker/conformance/results.tsv")).stream()
                .skip(1)
                .map(row -> row.split("\t", -1)[1])
                .filter(result -> !result.equals("left out"))
                .toList();

        assertThat(Files.readString(ROOT.resolve("README.md")))
                .contains(
                        String.format(Locale.ROOT, "Of %,d selected", results.size()),
                        String.format(Locale.ROOT, "[%,d pass]", Collections.frequency(results, "passed")));
    }

    @Test
    void theGuideHasOnlyCompleteFiles() throws IOException {
        assertThat(guide())
                .isNotEmpty()
                .allSatisfy(page -> assertThat(snippets(Files.readAllLines(page)))
                        .as("the Java examples of %s; each must begin with its package and an empty line", page)
                        .allMatch(DocsTest::isCompleteFile));
    }

    @Test
    void theGuideLeavesOutTheOtherChecks() throws IOException {
        for (Path page : guide()) {
            assertThat(Files.readAllLines(page))
                    .as("the lines of %s; these checks belong on the pages of the extras", page)
                    .noneMatch(OTHER_CHECKS.asPredicate());
        }
    }

    @Test
    void piecesAreCutAndMovedLeft() {
        assertThat(pieces(List.of("  // docs: a", "    one", "", "      two", "  // docs: end", "three")))
                .containsExactly(Map.entry("a", "one\n\n  two\n"));
    }

    /** Returns the README and the pages in {@code samples/docs}. */
    static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md")));
        pages.addAll(files(Path.of("docs"), ".md"));
        return pages;
    }

    private static List<Path> guide() throws IOException {
        return GUIDE.matcher(Files.readString(Path.of("docs", "README.md")))
                .results()
                .flatMap(list -> LINK.matcher(list.group()).results())
                .map(link -> Path.of("docs", link.group(1)))
                .toList();
    }

    private static boolean isCompleteFile(String snippet) {
        return PACKAGE.matcher(snippet).lookingAt();
    }

    private static List<Path> files(Path folder, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }

    private static Map<String, String> pieces(List<String> source) {
        Map<String, String> pieces = new LinkedHashMap<>();
        List<String> piece = new ArrayList<>();
        String name = "";
        for (String line : source) {
            if (line.strip().equals(END)) {
                pieces.put(name, movedLeft(piece));
                name = "";
            } else if (line.strip().startsWith(START)) {
                name = line.strip().substring(START.length());
                piece.clear();
            } else if (!name.isEmpty()) {
                piece.add(line);
            }
        }
        return pieces;
    }

    private static String movedLeft(List<String> lines) {
        return String.join("\n", lines).stripIndent() + "\n";
    }

    private static List<String> snippets(List<String> page) {
        List<String> snippets = new ArrayList<>();
        StringBuilder snippet = new StringBuilder();
        boolean isInside = false;
        for (String line : page) {
            if (line.equals("```java")) {
                isInside = true;
                snippet.setLength(0);
            } else if (isInside && line.equals("```")) {
                snippets.add(snippet.toString());
                isInside = false;
            } else if (isInside) {
                snippet.append(line).append('\n');
            }
        }
        return snippets;
    }
}
