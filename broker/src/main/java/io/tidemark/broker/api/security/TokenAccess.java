package io.tidemark.broker.api.security;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateDelegationTokenRequest;
import io.tidemark.broker.security.token.TokenOwner;
import io.tidemark.broker.types.KafkaPrincipal;
import io.tidemark.broker.types.SecurityProtocol;
import java.util.function.Function;

/**
 * Decides who may use the APIs of delegation tokens (KIP-48): clients whose connection proves who they are, and who have
 * not logged in with a delegation token. A token for another user needs a right on that user (KIP-373).
 */
public final class TokenAccess {
    private final Function<String, SecurityProtocol> protocolOf;

    /** @param protocolOf returns the security protocol of a listener */
    public TokenAccess(Function<String, SecurityProtocol> protocolOf) {
        this.protocolOf = protocolOf;
    }

    /** Returns a handler that refuses other clients if the API is one of delegation tokens, else the same handler. */
    public ApiHandler<?> guard(ApiHandler<?> handler) {
        return switch (handler.apiKey()) {
            case CREATE_DELEGATION_TOKEN, RENEW_DELEGATION_TOKEN, EXPIRE_DELEGATION_TOKEN, DESCRIBE_DELEGATION_TOKEN ->
                new TokenHandler<>(this, handler);
            default -> handler;
        };
    }

    /** Returns the error for a request, or NONE. */
    ErrorCode refusal(RequestContext context, ApiMessage request) {
        if (!hasProvenIdentity(context)) {
            return ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
        }
        if (!(request instanceof CreateDelegationTokenRequest creation)) {
            return ErrorCode.NONE;
        }
        KafkaPrincipal owner = TokenOwner.of(creation, context.principal());
        if (!owner.equals(context.principal())
                && !context.may(AclOperation.CREATE_TOKENS, ResourceType.USER, owner.toString())) {
            return ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
        }
        return !owner.type().isEmpty()
                        && !owner.type().startsWith(":")
                        && creation.renewers().stream()
                                .allMatch(renewer -> renewer.principalType().equals(KafkaPrincipal.USER))
                ? ErrorCode.NONE
                : ErrorCode.INVALID_PRINCIPAL_TYPE;
    }

    private boolean hasProvenIdentity(RequestContext context) {
        KafkaPrincipal client = context.principal();
        if (client.isTokenAuthenticated()) {
            return false;
        }
        if (context.isForwarded()) {
            // The broker has checked the client's connection. This one belongs to the broker.
            return true;
        }
        return switch (protocolOf.apply(context.listenerName())) {
            case PLAINTEXT -> false;
            case SSL -> !client.equals(KafkaPrincipal.ANONYMOUS);
            case SASL_PLAINTEXT, SASL_SSL -> true;
        };
    }
}
