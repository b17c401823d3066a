package io.tidemark.registry.internal.http;

import java.io.IOException;

/** Disturbs a request before the registry handles it. */
@FunctionalInterface
public interface HttpFault {
    /**
     * May wait, or throw a {@code RegistryException} or {@link Denial}, which becomes the response.
     *
     * @throws IOException to close the connection without a response
     */
    void beforeRequest() throws IOException, InterruptedException;
}
