package io.tidemark.beside;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tidemark.broker.protocol.ApiMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the answers of a broker as text that is equal for two brokers. Error messages, ports and delays are left out,
 * times and sizes are reduced to their sign, and lists are sorted. Generated ids get a name: {@code <id of orders>} for a
 * topic, and for others their number in the order in which they appear, as {@code <producerId 1>}. A later request may
 * contain this name in place of the id.
 */
final class ComparableAnswers {
    private static final List<String> LEFT_OUT =
            List.of("errorMessage", "throttleTimeMs", "port", "documentation", "statusDetail", "subscriptionId");
    private static final Set<String> REDUCED = Set.of(
            "partitionSize",
            "totalBytes",
            "usableBytes",
            "highWatermark",
            "logEndOffset",
            "expiryTimestamp",
            "expiryTimestampMs",
            "issueTimestamp",
            "issueTimestampMs",
            "maxTimestamp",
            "maxTimestampMs",
            "lastTimestamp",
            "lastFetchTimestamp",
            "lastCaughtUpTimestamp",
            "transactionStartTimeMs");
    private static final Set<String> GENERATED =
            Set.of("producerId", "tokenId", "hmac", "memberId", "clientInstanceId", "replicaDirectoryId");

    /** Shorter ids may be equal to other values. */
    private static final int LONG_ID = 16;

    private static final Set<String> ABSENT = Set.of("", "-1", "AAAAAAAAAAAAAAAAAAAAAA");

    private final String folder;
    private final Map<String, String> idByName = new HashMap<>();

    /** @param folder the log directory of the broker, which requests and answers contain as {@code <folder>} */
    ComparableAnswers(String folder) {
        this.folder = folder;
    }

    /** Replaces the names in a request by the ids of this broker. */
    String withIds(String request) {
        String text = request.replace("<folder>", folder);
        for (Map.Entry<String, String> id : idByName.entrySet()) {
            text = text.replace(id.getKey(), id.getValue());
        }
        return text;
    }

    String text(ApiMessage answer) throws JsonProcessingException {
        JsonNode tree = MessageJson.tree(answer);
        simplify(tree);
        String text = MessageJson.text(tree).replace(folder, "<folder>");
        for (Map.Entry<String, String> id : idByName.entrySet()) {
            if (id.getValue().length() >= LONG_ID) {
                text = text.replace(id.getValue(), id.getKey());
            }
        }
        return text.replaceAll("127\\.0\\.0\\.1:\\d+", "127.0.0.1:<port>");
    }

    private void simplify(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(LEFT_OUT);
            nameTopic(object);
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                field.setValue(simplify(field.getKey(), field.getValue()));
            }
        } else if (node instanceof ArrayNode array) {
            array.forEach(this::simplify);
            List<JsonNode> elements = new ArrayList<>();
            array.forEach(elements::add);
            elements.sort(Comparator.comparing(JsonNode::toString));
            array.removeAll().addAll(elements);
        }
    }

    private void nameTopic(ObjectNode object) {
        String id = object.path("topicId").asText();
        String topic =
                object.path(object.has("topicName") ? "topicName" : "name").asText(null);
        if (topic != null && !topic.isEmpty() && !ABSENT.contains(id)) {
            idByName.put("<id of " + topic + ">", id);
        }
    }

    private JsonNode simplify(String field, JsonNode value) {
        if (REDUCED.contains(field)) {
            return IntNode.valueOf(Long.signum(value.asLong()));
        }
        if (GENERATED.contains(field) && !ABSENT.contains(value.asText())) {
            return TextNode.valueOf(name(field, value.asText()));
        }
        simplify(value);
        return value;
    }

    private String name(String field, String id) {
        String start = "<" + field + " ";
        int count = 0;
        for (Map.Entry<String, String> known : idByName.entrySet()) {
            if (known.getKey().startsWith(start)) {
                count++;
                if (known.getValue().equals(id)) {
                    return known.getKey();
                }
            }
        }
        String name = start + (count + 1) + ">";
        idByName.put(name, id);
        return name;
    }
}
