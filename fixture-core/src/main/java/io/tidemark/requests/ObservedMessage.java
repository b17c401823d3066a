package io.tidemark.requests;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.types.ApiStatus;

/**
 * A request that a node has received, or its answer.
 *
 * <pre>{@code
 * if (message.body() instanceof ProduceRequest produce && produce.acks() == 1) {
 *     System.out.println(message.clientId() + " does not wait for followers");
 * }
 * }</pre>
 *
 * @param timeNanos the value of {@link System#nanoTime} when the fixture heard of it
 * @param release lets a message continue that waits for the listener; the listener need not call it
 */
@ApiStatus.Experimental
public record ObservedMessage(int nodeId, String clientId, ApiMessage body, long timeNanos, Runnable release) {}
