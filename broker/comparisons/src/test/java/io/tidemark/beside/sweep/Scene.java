package io.tidemark.beside.sweep;

import io.tidemark.beside.AdminRequest;
import io.tidemark.broker.protocol.ApiKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A file with the usual requests of one subject. Random values alone would hardly ever pass a broker's first check, so
 * the sweep starts from these requests and changes some of their fields.
 *
 * <pre>
 *   let t = (a~|b~)                   a variable; $t has one value in a request
 *   first CreateTopics {...}          starts each round, unchanged
 *   Heartbeat v0-3 {...}              picked at random; without a range, in any version
 *   controller: Fetch {...}           the listener, or a user; without one, any listener that serves the API
 *   JoinGroup {...} => m              remembers a successful answer; {m.generationId} is its field, or else 0
 *   last DeleteTopics {...}           cleans up, and is not compared
 * </pre>
 *
 * In a line, {@code (a|b)} is a random choice, {@code ~} makes a name unique to the round, and {@code field!:} keeps a
 * field from being changed. A version ignores the fields that it lacks. The rest is as in {@link AdminRequest}.
 */
record Scene(String name, Map<String, String> variables, List<Line> first, List<Line> usual, List<Line> last) {
    private static final Pattern VARIABLE = Pattern.compile("let (\\w+) = (.*)");
    private static final Pattern LINE =
            Pattern.compile("(first |last |)(?:(\\w+): )?(\\w+)(?: v(\\S+))? (\\{.*})(?: => (\\S+))?");

    record Line(String sender, String name, ApiKey api, List<Integer> versions, String fields, String memory) {}

    static Scene read(String name) {
        Scene scene = new Scene(name, new HashMap<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        resource(name + ".txt")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .forEach(scene::add);
        return scene;
    }

    private void add(String text) {
        Matcher variable = VARIABLE.matcher(text);
        Matcher line = LINE.matcher(text);
        if (variable.matches()) {
            variables.put(variable.group(1), variable.group(2));
        } else if (line.matches()) {
            ApiKey api = AdminRequest.api(line.group(3));
            List<Integer> versions = IntStream.rangeClosed(api.minVersion(), api.maxStableVersion())
                    .filter(version -> line.group(4) == null || Field.contains(line.group(4), version))
                    .boxed()
                    .toList();
            Map.of("first ", first, "", usual, "last ", last)
                    .get(line.group(1))
                    .add(new Line(
                            Objects.toString(line.group(2), ""),
                            line.group(3),
                            api,
                            versions,
                            line.group(5),
                            Objects.toString(line.group(6), "")));
        } else {
            throw new IllegalArgumentException(
                    "Line [" + text + "] of " + name + ".txt is no variable and no request; see Scene");
        }
    }

    static String resource(String name) {
        try (InputStream file = Objects.requireNonNull(Scene.class.getResourceAsStream(name), name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
