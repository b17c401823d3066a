package io.tidemark.chaos.internal.proxy;

/** Sees the exchanges of all instances, and may disturb them. */
@FunctionalInterface
public interface Interceptor {
    /**
     * Called on the loop once before a request is forwarded, and once before its answer is delivered, unless the gateway
     * is cut. If the call cuts the gateway, the bytes are dropped; if it pauses the gateway, they are held.
     */
    void on(Exchange exchange);
}
