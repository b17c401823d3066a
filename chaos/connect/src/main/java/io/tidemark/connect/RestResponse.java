package io.tidemark.connect;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.types.ApiStatus;

/**
 * A response of the REST API of a worker.
 *
 * <pre>{@code
 * assertThat(connect.request("GET", "/connectors/unknown", "").status()).isEqualTo(404);
 * }</pre>
 *
 * @param status the HTTP status; 0 if the worker did not answer
 * @param body JSON or nothing; with status 0, the reason
 */
@ApiStatus.Stable
public record RestResponse(int status, String body) {
    boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Returns true if the request came during a rebalance, or before a stopped task had left its group. */
    boolean isRetriable() {
        return status == 0
                || status == 409
                || (status == 500
                        && (body.contains("trying to forward REST request") || body.contains("zombie sink tasks")));
    }

    JsonValue json() {
        return Rest.parse(body);
    }

    @Override
    public String toString() {
        return (status == 0 ? "no response" : "status " + status) + ": " + body;
    }
}
