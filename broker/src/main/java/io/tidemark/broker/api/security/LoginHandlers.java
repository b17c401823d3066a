package io.tidemark.broker.api.security;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.SaslAuthenticateRequest;
import io.tidemark.broker.protocol.message.SaslAuthenticateResponse;
import io.tidemark.broker.protocol.message.SaslHandshakeRequest;
import io.tidemark.broker.protocol.message.SaslHandshakeResponse;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates the handlers of login requests that {@link LoginFilter} does not handle: on a listener without SASL, or from a
 * client that need not log in again. They always answer ILLEGAL_SASL_STATE.
 */
public final class LoginHandlers {
    private LoginHandlers() {}

    /** Returns a new handler, or null for another API. */
    public static @Nullable ApiHandler<?> of(ApiKey api) {
        return switch (api) {
            case SASL_HANDSHAKE ->
                new Unexpected<SaslHandshakeRequest>(
                        api, error -> new SaslHandshakeResponse().setErrorCode(error.code()));
            case SASL_AUTHENTICATE ->
                new Unexpected<SaslAuthenticateRequest>(
                        api,
                        error -> new SaslAuthenticateResponse()
                                .setErrorCode(error.code())
                                .setErrorMessage("This connection expects no login"));
            default -> null;
        };
    }

    private record Unexpected<Q extends ApiMessage>(ApiKey apiKey, Function<ErrorCode, ApiMessage> response)
            implements ApiHandler<Q> {
        @Override
        public void handle(RequestContext context, Q request) {
            context.respond(response.apply(ErrorCode.ILLEGAL_SASL_STATE));
        }

        @Override
        public ApiMessage errorResponse(Q request, short version, ErrorCode error) {
            return response.apply(error);
        }
    }
}
