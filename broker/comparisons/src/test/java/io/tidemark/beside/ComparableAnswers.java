package io.tidemark.beside;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes the answers of two brokers comparable. Messages and delays are left out. Ports, the random controller id, times of the clock, sizes of
 * files and positions in the metadata log are reduced to their sign. Lists are sorted, unless clients rely on their order.
 * Generated ids get a name: {@code <id of orders>} for a topic, and for others their number in the order in which they
 * appear, as {@code <producerId 1>}. A later request may contain this name in place of the id.
 */
public final class ComparableAnswers {
    private static final List<String> LEFT_OUT = List.of(
            "errorMessage",
            "acknowledgeErrorMessage",
            "batchIndexErrorMessage",
            "throttleTimeMs",
            "documentation",
            "statusDetail");
    private static final Set<String> REDUCED = Set.of(
            "port",
            "controllerId",
            "partitionSize",
            "totalBytes",
            "usableBytes",
            "logEndOffset",
            "finalizedFeaturesEpoch",
            "producerIdStart",
            "expiryTimestamp",
            "expiryTimestampMs",
            "issueTimestamp",
            "issueTimestampMs",
            "maxTimestamp",
            "maxTimestampMs",
            "lastFetchTimestamp",
            "lastCaughtUpTimestamp",
            "transactionStartTimeMs");
    private static final Set<String> REDUCED_IN_QUORUM = Set.of("highWatermark", "leaderEpoch");
    private static final Set<ApiKey> QUORUM = Set.of(
            ApiKey.DESCRIBE_QUORUM,
            ApiKey.VOTE,
            ApiKey.BEGIN_QUORUM_EPOCH,
            ApiKey.END_QUORUM_EPOCH,
            ApiKey.FETCH_SNAPSHOT,
            ApiKey.UPDATE_RAFT_VOTER);

    /** These have the time of a record: either one that a test has chosen, or one of the clock. */
    private static final Set<String> RECORD_TIMES = Set.of("timestamp", "lastTimestamp", "logAppendTimeMs");

    private static final long DAY_MS = 86_400_000;
    private static final Set<String> GENERATED = Set.of(
            "producerId",
            "tokenId",
            "hmac",
            "clientInstanceId",
            "replicaDirectoryId",
            "subscriptionId",
            "sessionId",
            "brokerEpoch");
    private static final Set<String> ORDERED = Set.of(
            "CREATE_ACLS results",
            "DELETE_ACLS filterResults",
            "DESCRIBE_CONFIGS synonyms",
            "DESCRIBE_TOPIC_PARTITIONS topics",
            "DESCRIBE_TOPIC_PARTITIONS partitions",
            "DESCRIBE_TOPIC_PARTITIONS replicaNodes",
            "METADATA replicaNodes",
            "FETCH records",
            "SHARE_FETCH records",
            "SHARE_FETCH acquiredRecords");

    /** Shorter ids may be equal to other values. */
    private static final int LONG_ID = 22;

    private static final Set<String> ABSENT = Set.of("", "-1", "AAAAAAAAAAAAAAAAAAAAAA");

    private final Map<String, String> idByName = new HashMap<>();
    private final Map<String, String> nameByLongId = new HashMap<>();
    private final String folder;

    /** @param folder the log directory of the broker, which requests and answers contain as {@code <folder>} */
    ComparableAnswers(String folder) {
        this.folder = folder;
    }

    /** Replaces the names in a request by the ids of this broker. */
    public String withIds(String request) {
        String text = request.replace("<folder>", folder);
        for (Map.Entry<String, String> id : idByName.entrySet()) {
            text = text.replace(id.getKey(), id.getValue());
        }
        return text;
    }

    String text(ApiKey api, ApiMessage answer) throws JsonProcessingException {
        return MessageJson.text(simplify(api, MessageJson.tree(answer)));
    }

    /** Changes the tree of an answer, and returns it. */
    public JsonNode simplify(ApiKey api, JsonNode answer) {
        return simplify(api, "", answer);
    }

    private JsonNode simplify(ApiKey api, String field, JsonNode value) {
        if (value instanceof ObjectNode object) {
            object.remove(LEFT_OUT);
            nameTopic(object);
            object.properties().forEach(child -> child.setValue(simplify(api, child.getKey(), child.getValue())));
        } else if (value instanceof ArrayNode array) {
            List<JsonNode> elements = new ArrayList<>();
            array.forEach(element -> elements.add(simplify(api, "", element)));
            if (elements.size() > 1 && !ORDERED.contains(api.name() + " " + field)) {
                elements.sort(Comparator.comparing(ComparableAnswers::key).thenComparing(JsonNode::toString));
            }
            array.removeAll().addAll(elements);
        } else if (isReduced(api, field, value)) {
            return IntNode.valueOf(Long.signum(value.asLong()));
        } else if (isGenerated(field, value.asText())) {
            return TextNode.valueOf(name(field.equals("leader") ? "memberId" : field, value.asText()));
        } else if (value.isTextual()) {
            String text =
                    nameByLongId.getOrDefault(value.asText(), value.asText()).replace(folder, "<folder>");
            return TextNode.valueOf(text.contains(":") ? withNamedParts(text) : text);
        }
        return value;
    }

    /** Names the port of an address, and the topic in the key of a share partition, which is group:id:partition. */
    private String withNamedParts(String text) {
        String[] parts =
                text.replaceAll("127\\.0\\.0\\.1:\\d+", "127.0.0.1:<port>").split(":", -1);
        for (int i = 0; i < parts.length; i++) {
            parts[i] = nameByLongId.getOrDefault(parts[i], parts[i]);
        }
        return String.join(":", parts);
    }

    /** Sorting by this keeps the entries of two answers side by side when their error codes differ. */
    private static String key(JsonNode element) {
        StringBuilder key = new StringBuilder(element.asText());
        for (Map.Entry<String, JsonNode> field : element.properties()) {
            if (!field.getKey().equals("errorCode")) {
                key.append(field.getValue().asText()).append(' ');
            }
        }
        return key.toString();
    }

    private static boolean isReduced(ApiKey api, String field, JsonNode value) {
        return REDUCED.contains(field)
                || (QUORUM.contains(api) && REDUCED_IN_QUORUM.contains(field))
                || (RECORD_TIMES.contains(field) && Math.abs(value.asLong() - System.currentTimeMillis()) < DAY_MS);
    }

    private static boolean isGenerated(String field, String id) {
        return switch (field) {
            case "memberId", "leader" -> id.length() >= LONG_ID;
            case "sessionId", "subscriptionId" -> !id.equals("0");
            default -> GENERATED.contains(field) && !ABSENT.contains(id);
        };
    }

    private void nameTopic(ObjectNode object) {
        String id = object.path("topicId").asText();
        String topic =
                object.path(object.has("topicName") ? "topicName" : "name").asText(null);
        if (topic != null && !topic.isEmpty() && !ABSENT.contains(id) && !nameByLongId.containsKey(id)) {
            idByName.put("<id of " + topic + ">", id);
            nameByLongId.put(id, "<id of " + topic + ">");
        }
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
        if (id.length() >= LONG_ID) {
            nameByLongId.put(id, name);
        }
        return name;
    }
}
