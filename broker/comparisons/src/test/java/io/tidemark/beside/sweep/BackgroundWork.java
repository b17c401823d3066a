package io.tidemark.beside.sweep;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.beside.AdminScript;
import io.tidemark.beside.MessageJson;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ListenerType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** Waits for what a broker does after it has answered, so that the next request finds both brokers in the same state. */
final class BackgroundWork {
    private final AdminScript broker;

    BackgroundWork(AdminScript broker) {
        this.broker = broker;
    }

    /** @param fields the request as it was sent */
    void awaitEnd(Request request, String fields, JsonNode answer) throws IOException {
        switch (request.api()) {
            case END_TXN, INIT_PRODUCER_ID -> {
                JsonNode id = MessageJson.tree(fields).path("transactionalId");
                if (id.isTextual()) {
                    until(
                            "the markers of a transaction",
                            () -> !ask(ApiKey.DESCRIBE_TRANSACTIONS, "{transactionalIds: [" + id + "]}")
                                    .findPath("transactionState")
                                    .asText()
                                    .startsWith("Prepare"));
                }
            }
            case SHARE_GROUP_HEARTBEAT -> {
                if (answer.path("memberEpoch").asInt() > 0
                        && !request.fields().path("subscribedTopicNames").isEmpty()) {
                    awaitShareState(MessageJson.tree(fields));
                }
            }
            default -> {
                if (mayChangeMetadata(request, answer)) {
                    broker.awaitChanges();
                }
            }
        }
    }

    private static boolean mayChangeMetadata(Request request, JsonNode answer) {
        return switch (request.api()) {
            // These create missing topics. The code for one is 3 in both.
            case METADATA ->
                !request.onlyReads() && answer.findValuesAsText("errorCode").contains("3");
            case STREAMS_GROUP_HEARTBEAT ->
                answer.findValuesAsText("statusCode").contains("3");
            case FETCH, ALLOCATE_PRODUCER_IDS -> false;
            default ->
                request.api().isServedBy(ListenerType.CONTROLLER) && !request.onlyReads() && !Round.isRefusal(answer);
        };
    }

    private void awaitShareState(JsonNode heartbeat) {
        List<String> existing = heartbeat
                .path("subscribedTopicNames")
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> name.startsWith("shared"))
                .toList();
        until(
                "the state of share partitions",
                () -> ask(
                                ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS,
                                "{groups: [{groupId: " + heartbeat.get("groupId") + ", topics: null}]}")
                        .findValuesAsText("topicName")
                        .containsAll(existing));
    }

    private JsonNode ask(ApiKey api, String fields) throws IOException {
        return MessageJson.tree(broker.ask(api, fields));
    }

    private static void until(String alias, Callable<Boolean> condition) {
        await(alias)
                .atMost(Duration.ofSeconds(30))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(AdminScript.BACKOFF)
                .until(condition);
    }
}
