package io.tidemark.broker.api.access;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.api.WrappedRequest;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.types.Uuid;

/** A checked request. Adds the errors for its refused parts to the response. */
final class GuardedRequest extends WrappedRequest {
    private final Check<?> check;

    GuardedRequest(RequestContext context, Check<?> check) {
        super(context);
        this.check = check;
    }

    @Override
    public boolean mayRead(Uuid topicId) {
        String name = check.client().topicName(null, topicId);
        return name == null || check.client().may(AclOperation.READ, ResourceType.TOPIC, name);
    }

    @Override
    public boolean may(AclOperation operation, ResourceType type, String name) {
        return check.client().mayQuietly(operation, type, name);
    }

    @Override
    public void respond(ApiMessage response) {
        super.respond(check.completed(response));
    }

    /** Closes the connection if parts were refused, because there is no other way to report that. */
    @Override
    public void respondNothing() {
        if (check.hasRefusedParts()) {
            closeConnection();
        } else {
            super.respondNothing();
        }
    }
}
