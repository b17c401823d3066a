package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every relative link of the documents leads to a file that exists and, after a {@code #}, to a heading in it. The list
 * of pages, from which the site and {@code llms.txt} are derived, links to every page.
 */
class DocsLinksTest {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern CODE = Pattern.compile("`[^`]*`");
    private static final Pattern LINK = Pattern.compile("\\[[^]]*]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} (.+)$");
    private static final Pattern ENTRY = Pattern.compile("(?m)^- \\[.+?]\\((\\S+\\.md)\\): .+$");
    private static final Path LIST = Path.of("docs", "README.md");

    @Test
    void theListHasEveryPageOnce() throws IOException {
        List<Path> pages = new ArrayList<>(DocsTest.pages());
        pages.removeAll(List.of(LIST, DocsTest.ROOT.resolve("README.md")));

        assertThat(ENTRY.matcher(Files.readString(LIST)).results().map(entry -> LIST.resolveSibling(entry.group(1))))
                .as("the pages in %s; add a line \"- [Title](page.md): content\" there", LIST)
                .containsOnlyOnceElementsOf(pages);
    }

    @Test
    void theReadmeLinksToTheList() throws IOException {
        String readme = Files.readString(DocsTest.ROOT.resolve("README.md"));

        assertThat(readme).contains("(samples/docs/README.md)");
    }

    @Test
    void everyRelativeLinkLeadsToAFileAndAHeading() throws IOException {
        List<Path> pages = new ArrayList<>(DocsTest.pages());
        for (String page : List.of(
                "ARCHITECTURE.md",
                "CHANGELOG.md",
                "CONTRIBUTING.md",
                "EXTENDING.md",
                ".ci/released/compatibility.md")) {
            pages.add(DocsTest.ROOT.resolve(page));
        }
        for (String folder : List.of(
                ".ci", ".ci/released", "broker", "broker/code-rules", "chaos", "fixture-core", "samples/site")) {
            pages.add(DocsTest.ROOT.resolve(folder).resolve("README.md"));
        }
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            brokenLinks(page).forEach(link -> broken.add(page + " -> " + link));
        }

        assertThat(broken).as("links to a file or heading that does not exist").isEmpty();
    }

    @Test
    void findsLinksThatLeadNowhere(@TempDir Path folder) throws IOException {
        Path page = folder.resolve("page.md");
        Files.writeString(page, """
                # Use `two` words, or more
                [one](#use-two-words-or-more), [two](page.md), [three](page.md#two), [four](other.md),
                [five](https://jepsen.io), `[six](code.md)`
                """);

        assertThat(brokenLinks(page)).containsExactly("page.md#two", "other.md");
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        String text = CODE.matcher(withoutCodeBlocks(page)).replaceAll("");
        List<String> broken = new ArrayList<>();
        for (MatchResult link : LINK.matcher(text).results().toList()) {
            String target = link.group(1);
            if (!target.contains("://") && !exists(page, target)) {
                broken.add(target);
            }
        }
        return broken;
    }

    private static boolean exists(Path page, String target) throws IOException {
        int hash = target.indexOf('#');
        String file = hash < 0 ? target : target.substring(0, hash);
        Path linked = file.isEmpty() ? page : page.resolveSibling(file);
        return Files.exists(linked) && (hash < 0 || anchors(linked).contains(target.substring(hash + 1)));
    }

    /** Returns the names that GitHub gives the headings of a page. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(withoutCodeBlocks(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static String withoutCodeBlocks(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }
}
