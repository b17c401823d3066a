package io.tidemark.beside;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ListenerType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of the files in the folder {@code admin}, for example:
 *
 * <pre>
 *   CreateTopics {topics: [{name: 'orders', numPartitions: 1, replicationFactor: 1}]}
 *   DeleteTopics v5 {topicNames: ['orders']}
 *   controller: DescribeCluster {endpointType: 2}
 *   alice: CreateDelegationToken {}
 * </pre>
 *
 * A text may contain {@code <a x 250>} for 250 times the letter a.
 *
 * @param step the file, the line number and the line
 * @param sender {@code controller} for a request to the controller's listener, {@code alice} for one after a login,
 *     otherwise empty
 * @param version the newest stable one if the line does not name one
 * @param fields the request as JSON, see {@link MessageJson}
 */
public record AdminRequest(String step, String sender, ApiKey api, int version, String fields) {
    private static final Pattern LINE = Pattern.compile("(?:(\\w+): )?(\\w+)(?: v(\\d+))? (\\{.*})");
    private static final Pattern REPETITION = Pattern.compile("<(\\w) x (\\d+)>");
    private static final Pattern WORD_END = Pattern.compile("(?<=[a-z])(?=[A-Z])");

    /** Reads a file. Empty lines and lines that start with # are comments. */
    static List<AdminRequest> ofFile(String name) throws IOException {
        try (InputStream file = AdminRequest.class.getResourceAsStream("admin/" + name)) {
            List<String> lines = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            List<AdminRequest> requests = new ArrayList<>();
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i);
                if (!line.isBlank() && !line.startsWith("#")) {
                    requests.add(of(name + ":" + (i + 1) + " " + line, line));
                }
            }
            return requests;
        }
    }

    private static AdminRequest of(String step, String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "Line [" + step + "] is no request; expected [sender: ]Api[ vN] {field: value}");
        }
        ApiKey api = api(parts.group(2));
        return new AdminRequest(
                step,
                parts.group(1) == null ? "" : parts.group(1),
                api,
                parts.group(3) == null ? api.maxStableVersion() : Integer.parseInt(parts.group(3)),
                expand(parts.group(4)));
    }

    /** Returns the API with a name such as {@code CreateTopics}. */
    public static ApiKey api(String name) {
        return ApiKey.valueOf(WORD_END.matcher(name).replaceAll("_").toUpperCase(Locale.ROOT));
    }

    /** Writes out the repetitions in a text. */
    public static String expand(String text) {
        return REPETITION.matcher(text).replaceAll(found -> found.group(1).repeat(Integer.parseInt(found.group(2))));
    }

    /** Returns whether the request may change the metadata, which a broker applies later than its controller. */
    boolean changesMetadata() {
        return api.isServedBy(ListenerType.CONTROLLER)
                && !api.name().startsWith("DESCRIBE")
                && !api.name().startsWith("LIST");
    }
}
