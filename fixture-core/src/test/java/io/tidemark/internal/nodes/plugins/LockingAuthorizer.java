package io.tidemark.internal.nodes.plugins;

import java.util.List;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

/** Decides by the ACLs, but denies everything to the client id {@code locked}, even for a super user. */
public class LockingAuthorizer extends StandardAuthorizer {
    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext client, List<Action> actions) {
        return client.clientId().equals("locked")
                ? actions.stream().map(action -> AuthorizationResult.DENIED).toList()
                : super.authorize(client, actions);
    }
}
