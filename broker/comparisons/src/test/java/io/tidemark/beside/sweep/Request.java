package io.tidemark.beside.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.protocol.ApiKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A generated request, with names in place of the ids that differ between the brokers.
 *
 * @param sender {@code broker} or {@code controller} for a listener, or a user
 * @param changes the names of the fields that have got an unusual value
 * @param memory the name under which a successful answer is remembered
 */
record Request(
        String sender, String name, ApiKey api, int version, JsonNode fields, List<String> changes, String memory) {
    private static final Pattern READING = Pattern.compile(
            ".*Describe.*|List.*|OffsetF.*|Find.*|Api.*|Sasl.*|.*Summary|Vote|.*QuorumEpoch|FetchSnapshot|Envelope");
    private static final Pattern QUOTED_NAME = Pattern.compile("\"(\\w+)\":");

    /** The fields that say what an entry of a list is about. */
    private static final List<String> KEYS = List.of(
            "name",
            "topic",
            "topicName",
            "topicId",
            "index",
            "partition",
            "partitionIndex",
            "groupId",
            "transactionalId",
            "producerId",
            "resourceType",
            "resourceName",
            "entity",
            "entityType",
            "key",
            "feature",
            "path",
            "id",
            "memberId",
            "subtopologyId");

    boolean onlyReads() {
        return READING.matcher(name).matches()
                || fields.path("validateOnly").asBoolean()
                || !fields.path("allowAutoTopicCreation").asBoolean(true)
                || (api == ApiKey.FETCH && fields.path("sessionEpoch").asInt(-1) == -1);
    }

    static String text(JsonNode json) {
        return QUOTED_NAME.matcher(json.toString()).replaceAll("$1: ").replace('"', '\'');
    }

    private static void note(JsonNode structure, StringBuilder notes) {
        if (structure.path("firstOffset").asLong()
                > structure.path("lastOffset").asLong()) {
            notes.append(" reverses offsets");
        }

        structure.properties().forEach(field -> {
            Set<List<JsonNode>> keys = new HashSet<>();
            for (JsonNode entry : field.getValue().isArray() ? field.getValue() : List.of(field.getValue())) {
                List<JsonNode> key =
                        KEYS.stream().filter(entry::has).map(entry::get).toList();
                if (!keys.add(key.isEmpty() ? List.of(entry) : key)) {
                    notes.append(" repeats ").append(field.getKey());
                }
                note(entry, notes);
            }
        });
    }

    /** Returns the request as a line of a scene, with notes such as {@code repeats topics} or {@code reverses offsets}. */
    @Override
    public String toString() {
        StringBuilder line = new StringBuilder(sender + ": " + name + " v" + version + " " + text(fields));
        note(fields, line);
        return line.toString();
    }
}
