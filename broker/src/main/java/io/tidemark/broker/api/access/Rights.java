package io.tidemark.broker.api.access;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.acl.Verdict;

/** The decisions of an authorizer on the client of one request. */
interface Rights {
    /** @param isRequested whether the client has named the resource */
    Verdict decide(AclOperation operation, ResourceType type, String name, boolean isRequested);

    boolean allowsAny(AclOperation operation, ResourceType type);

    /** Returns true if the authorizer has failed to decide, which was reported as a refusal. */
    default boolean hasFailed() {
        return false;
    }
}
