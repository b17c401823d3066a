package io.tidemark.beside.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.beside.MessageJson;
import io.tidemark.broker.protocol.ListenerType;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the lines of a scene into the requests of one round. */
final class Generator {
    private static final Pattern CHOICE = Pattern.compile("\\(([^()]*)\\)");
    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");
    private static final Pattern REMEMBERED = Pattern.compile("\\{([\\w~]+)\\.(\\w+)}");
    private static final Pattern KEPT = Pattern.compile("\\b(\\w++!):");
    private static final Map<String, List<Field>> SPECS = new ConcurrentHashMap<>();

    private final Scene scene;
    private final ConfigSamples configs;
    private final SplittableRandom random;
    private final Map<String, JsonNode> memory = new HashMap<>();

    Generator(Scene scene, ConfigSamples configs, long seed) {
        this.scene = scene;
        this.configs = configs;
        this.random = new SplittableRandom(seed);
    }

    static <T> T pick(SplittableRandom random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** Returns the request of a line in its newest version, to a broker if brokers serve it. */
    Request unchanged(Scene.Line line) {
        ListenerType listener =
                line.api().isServedBy(ListenerType.BROKER) ? ListenerType.BROKER : ListenerType.CONTROLLER;
        return request(line, listener, line.versions().get(line.versions().size() - 1), 0);
    }

    Request next() {
        Scene.Line line = pick(random, scene.usual());
        return request(
                line,
                pick(random, line.api().listeners()),
                pick(random, line.versions()),
                pick(random, List.of(0, 0, 0, 1, 1, 1, 1, 2, 3)));
    }

    /** Remembers a successful answer. It gets the field {@code nextEpoch} for the next request of a fetch session. */
    void remember(Request request, JsonNode answer) {
        if (!request.memory().isEmpty() && answer.path("errorCode").asInt(-1) == 0) {
            JsonNode fields = request.fields();
            int epoch = fields.path(fields.has("sessionEpoch") ? "sessionEpoch" : "shareSessionEpoch")
                    .asInt();
            memory.put(request.memory(), answer.<ObjectNode>deepCopy().put("nextEpoch", epoch + 1));
        }
    }

    private Request request(Scene.Line line, ListenerType listener, int version, int changes) {
        Map<String, String> values = new HashMap<>();
        String text = REMEMBERED
                .matcher(resolve(line.fields(), values))
                .replaceAll(found -> memory.getOrDefault(found.group(1), MissingNode.getInstance())
                        .path(found.group(2))
                        .asText("0"));
        Variation variation = new Variation(
                random,
                SPECS.computeIfAbsent(line.name() + version, key -> Field.of(line.name(), version)),
                MessageJson.tree(KEPT.matcher(text).replaceAll("'$1':")));
        List<String> changed = variation.change(changes);
        String sender = line.sender().isEmpty() ? listener.name().toLowerCase(Locale.ROOT) : line.sender();
        return new Request(
                sender, line.name(), line.api(), version, variation.request(), changed, resolve(line.memory(), values));
    }

    private String resolve(String template, Map<String, String> values) {
        String text = template;
        for (Matcher choice = CHOICE.matcher(text); choice.find(); choice = CHOICE.matcher(text)) {
            text = choice.replaceAll(found ->
                    Matcher.quoteReplacement(pick(random, List.of(found.group(1).split("\\|", -1)))));
        }
        return VARIABLE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), values)));
    }

    private String value(String variable, Map<String, String> values) {
        if (configs.has(variable)) {
            return configs.next(variable, random);
        }
        if (!values.containsKey(variable)) {
            values.put(
                    variable, resolve(Objects.requireNonNull(scene.variables().get(variable), variable), values));
        }
        return values.get(variable);
    }
}
