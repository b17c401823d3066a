package io.tidemark.broker.api.security;

import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.types.KafkaPrincipal;

/** The principal builder of the user (KIP-189) for one listener. A failure of it is a {@link RuntimeException}. */
public interface PrincipalPlugin {
    /** Returns the builder's object for the client of a request. */
    Object build(RequestContext request);

    byte[] serialize(Object built);

    Object deserialize(byte[] serialized);

    /** Returns the type and the name of one of the builder's objects. */
    KafkaPrincipal principalOf(Object built);
}
