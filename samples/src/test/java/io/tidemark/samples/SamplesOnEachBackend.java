package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Compares the table of samples that a backend cannot run, in {@code aborted-samples.md}, with the reports of the runs
 * on each backend. The profile {@code backends} runs this after them. What a run has left out stays in the table.
 */
class SamplesOnEachBackend {
    private static final Path TABLE = Path.of("src", "test", "resources", "aborted-samples.md");
    private static final Path REPORTS = Path.of("target", "backends");

    /** The columns of the table, with the folders of their reports. The other backends can run all samples. */
    private static final Map<String, List<String>> COLUMNS = new TreeMap<>(Map.of(
            "`apache-kafka`, `apache-kafka-containers`",
            List.of("apache-kafka", "apache-kafka-containers"),
            "`running`",
            List.of("running")));

    private static final Pattern CAPABILITY = Pattern.compile("Cannot use (\\w+)");
    private static final Pattern SETTINGS = Pattern.compile("this test sets \\[(.+)]: ");
    private static final Pattern VALUES = Pattern.compile(" \\[[^]]*]");
    private static final Pattern NODES = Pattern.compile("(?:The test needs|tests that need) (\\w+ \\w+)");

    @Test
    void theTableHasTheReasonOfEveryAbortedSample() throws Exception {
        String table = Files.readString(TABLE).replace("\r\n", "\n");
        Map<String, String> everywhere = reasons("processes");
        everywhere.putAll(reasons("containers"));
        assertThat(everywhere.values()).as("reasons on backends of Tidemark").containsOnly("");

        SortedMap<String, Map<String, String>> rows = rows(table);
        if (System.getProperty("samples.elsewhere", "*IT").equals("*IT")) {
            rows.keySet().retainAll(everywhere.keySet());
        }
        for (Map.Entry<String, List<String>> column : COLUMNS.entrySet()) {
            for (String backend : column.getValue()) {
                reasons(backend)
                        .forEach((sample, reason) -> rows.computeIfAbsent(sample, name -> new HashMap<>())
                                .merge(column.getKey(), reason, SamplesOnEachBackend::explained));
            }
        }

        assertThat(table)
                .as("the table of samples in %s; copy the right one there", TABLE)
                .isEqualTo(text(rows));
    }

    /**
     * Returns the reason for the table. A sample may need several capabilities, of which its threads ask for any one first,
     * so the one in the table stays.
     */
    private static String explained(String inTable, String reason) {
        return inTable.startsWith("`") && reason.startsWith("`") ? inTable : reason;
    }

    /** Returns the reason for which each sample was aborted, or an empty text where it has passed. */
    private static Map<String, String> reasons(String backend) throws Exception {
        Map<String, String> reasons = new HashMap<>();
        DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        for (Path report : reports(backend)) {
            NodeList samples = parser.parse(report.toFile()).getElementsByTagName("testcase");
            for (int i = 0; i < samples.getLength(); i++) {
                Element sample = (Element) samples.item(i);
                NodeList skipped = sample.getElementsByTagName("skipped");
                String reason = skipped.getLength() == 0 ? "" : reason((Element) skipped.item(0));
                if (backend.endsWith("containers") && reason.equals("`ADDRESS_FAULTS`")) {
                    // The engine holds the ports, whichever broker runs in the container.
                    continue;
                }
                // A sample that runs several times has one row.
                reasons.merge(name(sample), reason, (one, other) -> one.isEmpty() ? other : one);
            }
        }
        return reasons;
    }

    private static List<Path> reports(String backend) throws IOException {
        Path folder = REPORTS.resolve(backend);
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("TEST-.*\\.xml"))
                    .toList();
        }
    }

    /** Returns for example {@code DocsFeaturesIT.clock}, also for an invocation and for a method of a nested class. */
    private static String name(Element sample) {
        String method = sample.getAttribute("name").replaceAll("[^\\p{Alnum}_].*", "");
        String type = sample.getAttribute("classname").replaceAll("^.*\\.", "").replaceAll("\\$.*", "");
        return "`" + type + "." + method + "`";
    }

    private static String reason(Element skipped) {
        String message = skipped.getAttribute("message") + skipped.getTextContent();
        for (Pattern known : List.of(CAPABILITY, NODES, SETTINGS)) {
            Optional<MatchResult> match = known.matcher(message).results().findFirst();
            if (match.isPresent()) {
                String what = match.get().group(1);
                return known == CAPABILITY ? "`" + what + "`" : known == NODES ? what : withoutValues(what);
            }
        }
        return message.lines().findFirst().orElse("no reason");
    }

    /** Returns for example {@code sets config, security} for {@code config [num.partitions], security}. */
    private static String withoutValues(String settings) {
        return "sets " + VALUES.matcher(settings).replaceAll("");
    }

    private static SortedMap<String, Map<String, String>> rows(String table) {
        SortedMap<String, Map<String, String>> rows = new TreeMap<>();
        table.lines().skip(2).forEach(line -> {
            String[] cells = line.split("\\|", -1);
            Map<String, String> row = new HashMap<>();
            int cell = 2;
            for (String column : COLUMNS.keySet()) {
                row.put(column, cells[cell++].strip());
            }
            rows.put(cells[1].strip(), row);
        });
        return rows;
    }

    private static String text(SortedMap<String, Map<String, String>> rows) {
        StringBuilder text = new StringBuilder("| sample |");
        COLUMNS.keySet().forEach(column -> text.append(' ').append(column).append(" |"));
        text.append("\n|---|").append("---|".repeat(COLUMNS.size())).append('\n');
        rows.forEach((sample, reasons) -> {
            if (reasons.values().stream().anyMatch(reason -> !reason.isEmpty())) {
                text.append("| ").append(sample).append(" |");
                COLUMNS.keySet().forEach(column -> {
                    String reason = reasons.getOrDefault(column, "");
                    text.append(reason.isEmpty() ? "" : " " + reason).append(" |");
                });
                text.append('\n');
            }
        });
        return text.toString();
    }
}
