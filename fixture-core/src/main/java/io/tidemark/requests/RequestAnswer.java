package io.tidemark.requests;

import io.tidemark.broker.faults.request.MessageFields;
import io.tidemark.broker.faults.request.MessageFields.Field;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.ApiStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * The answer of a node to one request.
 *
 * <pre>{@code
 * RequestAnswer answer = cluster.broker(2).send(KafkaRequests.produce("orders", 0, 7, 0, 5, "order-1"));
 * assertThat(answer.error()).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
 * answer.as(ProduceResponse.class).responses();
 * }</pre>
 *
 * @param nodeId the id of the node that answered
 * @param api the API of the request
 * @param version the version of the request and the answer
 * @param message the answer, with the fields named in Kafka's protocol guide
 */
@ApiStatus.Experimental
public record RequestAnswer(int nodeId, ApiKey api, int version, ApiMessage message) {
    /**
     * Returns the first error in the answer, at the top level or in one of its parts; {@code NONE} if there is none.
     */
    public ErrorCode error() {
        List<ErrorCode> errors = errors();
        return errors.isEmpty() ? ErrorCode.NONE : errors.getFirst();
    }

    /** Returns all errors in the answer, in order; empty if there is none. */
    public List<ErrorCode> errors() {
        List<ErrorCode> errors = new ArrayList<>();
        addErrors(message, errors);
        return errors;
    }

    private static void addErrors(Object struct, List<ErrorCode> errors) {
        for (Field field : MessageFields.of(struct.getClass())) {
            Object value = field.in(struct);
            if (field.name().equals("errorCode") && value instanceof Short code && code != ErrorCode.NONE.code()) {
                errors.add(ErrorCode.forCode(code));
            } else if (value instanceof List<?> elements) {
                elements.stream()
                        .filter(element -> MessageFields.isStruct(element.getClass()))
                        .forEach(element -> addErrors(element, errors));
            }
        }
    }

    /**
     * Returns the answer as an instance of its class.
     *
     * @throws IllegalArgumentException if the answer has another class
     */
    public <R extends ApiMessage> R as(Class<R> type) {
        if (!type.isInstance(message)) {
            throw new IllegalArgumentException("The answer to " + api + " is a "
                    + message.getClass().getSimpleName() + ", not a [" + type.getSimpleName() + "]");
        }
        return type.cast(message);
    }

    /** Returns for example {@code node 2 answers END_TXN v5 with PRODUCER_FENCED: EndTxnResponse(...)}. */
    @Override
    public String toString() {
        return "node " + nodeId + " answers " + api + " v" + version + " with "
                + (errors().isEmpty() ? "no error" : errors()) + ": " + message;
    }
}
