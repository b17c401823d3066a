package io.tidemark.internal.nodes.connection;

import io.tidemark.broker.faults.request.MessageFields;
import io.tidemark.broker.faults.request.MessageFields.Field;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.types.Uuid;
import io.tidemark.requests.RequestAnswer;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request that is sent to one node unchanged, over a separate connection. It is neither redirected nor retried, and
 * no ApiVersions request precedes it.
 *
 * <pre>{@code
 * RequestAnswer answer = ExactRequest.of(request, null).send(2, "localhost:9092", 10_000);
 * }</pre>
 */
public final class ExactRequest {
    /** The {@code client.id} of these requests. Request faults can be limited to it. */
    public static final String CLIENT_ID = "exact-request";

    private final ApiMessage request;
    private final ApiKey api;
    private final short version;

    private ExactRequest(ApiMessage request, ApiKey api, short version) {
        this.request = request;
        this.api = api;
        this.version = version;
    }

    /**
     * Returns a request in the given version.
     *
     * @param version null for the newest stable version
     * @throws IllegalArgumentException if the message is not a request, has no such version, or would not be answered
     */
    public static ExactRequest of(ApiMessage request, @Nullable Integer version) {
        ApiKey api = ApiKey.forId(request.apiKey());
        if (api == null || api.newRequest().getClass() != request.getClass()) {
            throw new IllegalArgumentException("Only a request can be sent, not a ["
                    + request.getClass().getSimpleName() + "]; requests end in Request");
        }
        int chosen = version == null ? api.maxStableVersion() : version;
        if (chosen < api.minVersion() || chosen > api.maxVersion()) {
            throw new IllegalArgumentException(
                    api + " has no version [" + chosen + "]; it has " + api.minVersion() + " to " + api.maxVersion());
        }
        if (request instanceof ProduceRequest produce && produce.acks() == 0) {
            throw new IllegalArgumentException(
                    "A produce with acks=[0] is not answered; set acks to -1 (all) or 1 (the leader)");
        }
        return new ExactRequest(request, api, (short) chosen);
    }

    /**
     * Sets the id of each topic that the request only identifies by name, because newer versions identify topics by id.
     *
     * @param idOf returns the id of a topic by its name, or null if the topic does not exist
     */
    public ExactRequest withTopicIds(Function<String, @Nullable Uuid> idOf) {
        addTopicIds(request, idOf);
        return this;
    }

    private static void addTopicIds(Object struct, Function<String, @Nullable Uuid> idOf) {
        Field id = null;
        String name = "";
        for (Field field : MessageFields.of(struct.getClass())) {
            Object value = field.in(struct);
            if (field.name().equals("topicId") && Uuid.ZERO.equals(value)) {
                id = field;
            } else if ((field.name().equals("name") || field.name().equals("topic")) && value instanceof String text) {
                name = text;
            } else if (value instanceof List<?> elements) {
                elements.stream()
                        .filter(element -> MessageFields.isStruct(element.getClass()))
                        .forEach(element -> addTopicIds(element, idOf));
            }
        }
        Uuid known = id == null || name.isEmpty() ? null : idOf.apply(name);
        if (id != null && known != null) {
            id.set(struct, known);
        }
    }

    /**
     * Sends the request and waits for the answer.
     *
     * @param address host and port of the node
     * @throws IOException if the node does not answer in time, or closes the connection; the message says which of them
     */
    public RequestAnswer send(int nodeId, String address, int timeoutMs) throws IOException {
        try (NodeConnection connection = NodeConnection.open(address, timeoutMs)) {
            return new RequestAnswer(nodeId, api, version, connection.ask(api, version, CLIENT_ID, request));
        } catch (IOException e) {
            throw new IOException(
                    "Node " + nodeId + " at " + address + " gave no answer to " + this + ": "
                            + (e.getMessage() == null ? "it closed the connection" : e.getMessage()),
                    e);
        }
    }

    /** Returns for example {@code END_TXN v5}. */
    @Override
    public String toString() {
        return api + " v" + version;
    }
}
