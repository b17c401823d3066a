package io.tidemark.broker.api.security;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.BuiltPrincipal;
import io.tidemark.broker.api.ForwardingHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.WrappedRequest;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.types.KafkaPrincipal;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives each request the principal from the user's builder, before rights and quotas depend on it. */
public final class PrincipalHandler<Q extends ApiMessage> extends ForwardingHandler<Q> {
    private static final NodeLog LOG = NodeLog.of(PrincipalHandler.class);

    private final Function<RequestContext, @Nullable PrincipalPlugin> builders;
    private final boolean forwards;

    /**
     * @param builders returns null for a request that keeps its principal
     * @param forwards whether the handler passes requests on to the controller
     */
    public PrincipalHandler(
            ApiHandler<Q> handler, Function<RequestContext, @Nullable PrincipalPlugin> builders, boolean forwards) {
        super(handler);
        this.builders = builders;
        this.forwards = forwards;
    }

    @Override
    public void handle(RequestContext context, Q request) {
        PrincipalPlugin builder = builders.apply(context);
        RequestContext renamed;
        try {
            renamed = builder == null ? context : renamed(context, builder);
        } catch (RuntimeException e) {
            LOG.refusal(
                    "{} may not use {}: {}",
                    context.principal(),
                    context.listenerName(),
                    String.valueOf(e.getMessage()));
            if (context.isForwarded()) {
                context.respond(errorResponse(request, context.apiVersion(), ErrorCode.UNKNOWN_SERVER_ERROR));
            } else {
                context.closeConnection();
            }
            return;
        }
        handler.handle(renamed, request);
    }

    private RequestContext renamed(RequestContext context, PrincipalPlugin builder) {
        BuiltPrincipal ofBroker = context.builtPrincipal();
        if (context.isForwarded() && ofBroker == null) {
            return context;
        }
        Object built = ofBroker == null ? builder.build(context) : builder.deserialize(ofBroker.serialized());
        KafkaPrincipal named = builder.principalOf(built);
        KafkaPrincipal principal = new KafkaPrincipal(
                named.type(),
                named.name(),
                named.isTokenAuthenticated() || context.principal().isTokenAuthenticated());
        BuiltPrincipal whole =
                new BuiltPrincipal(built, forwards ? builder.serialize(built) : MessageReader.EMPTY_BYTES);
        return new WrappedRequest(context) {
            @Override
            public KafkaPrincipal principal() {
                return principal;
            }

            @Override
            public BuiltPrincipal builtPrincipal() {
                return whole;
            }
        };
    }
}
