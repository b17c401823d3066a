package io.tidemark.broker.api.group;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.group.shared.Caller;
import io.tidemark.broker.group.shared.Connection;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Creates the description of a request's client that the group coordinator needs. */
public final class Callers {
    private Callers() {}

    public static Caller of(RequestContext context) {
        String clientId = context.clientId();
        return new Caller(
                clientId == null ? "" : clientId,
                host(context.clientAddress()),
                context.apiVersion(),
                connectionOf(context));
    }

    private static String host(@Nullable InetSocketAddress address) {
        if (address == null) {
            return "";
        }
        return address.getAddress() == null
                ? "/" + address.getHostString()
                : "/" + address.getAddress().getHostAddress();
    }

    static Connection connectionOf(RequestContext context) {
        return new Connection() {
            @Override
            public boolean isClosedByClient() {
                return context.isClosedByClient();
            }

            @Override
            public boolean isReachable() {
                return context.isClientReachable();
            }

            @Override
            public boolean mayDescribe(String topic) {
                return context.may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
            }
        };
    }
}
