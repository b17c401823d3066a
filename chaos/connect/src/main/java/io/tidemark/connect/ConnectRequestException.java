package io.tidemark.connect;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.secrets.Secrets;

/**
 * Thrown when Kafka Connect refuses a request, for example for an invalid config. The message has the worker's reason.
 *
 * <pre>{@code
 * assertThatThrownBy(() -> connect.create("ledger", LedgerSink.class, Map.of()))
 *         .isInstanceOf(ConnectRequestException.class)
 *         .hasMessageContaining("topics");
 * }</pre>
 */
@ApiStatus.Stable
public final class ConnectRequestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    ConnectRequestException(String request, RestResponse response) {
        super("Kafka Connect answered [" + request + "] with " + Secrets.UNKNOWN.hide(response.toString())
                + (response.body().contains("Failed to find any class")
                        ? "\nName the class in plugins, or its folder in pluginPath, where the workers are declared"
                        : ""));
        this.status = response.status();
    }

    /** Returns the HTTP status; 0 if no worker answered in time. */
    public int status() {
        return status;
    }
}
