package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.acl.Acl;
import io.tidemark.broker.types.Uuid;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer;
import org.apache.kafka.metadata.authorizer.StandardAcl;

/** Tells an authorizer such as a subclass of Kafka's {@code StandardAuthorizer} of the ACLs in the metadata log (KIP-801). */
final class MetadataAcls {
    private final ClusterMetadataAuthorizer authorizer;
    private final Set<Uuid> known = new HashSet<>();

    MetadataAcls(Object plugin) {
        this.authorizer = (ClusterMetadataAuthorizer) plugin;
    }

    /** The node passes on its ACLs before each decision, so there is nothing to wait for. */
    void start() {
        authorizer.loadSnapshot(Map.of());
        authorizer.completeInitialLoad();
    }

    void update(Map<Uuid, Acl> acls) {
        for (Uuid id : List.copyOf(known)) {
            if (!acls.containsKey(id)) {
                authorizer.removeAcl(idOf(id));
                known.remove(id);
            }
        }
        acls.forEach((id, acl) -> {
            if (!known.contains(id)) {
                authorizer.addAcl(idOf(id), StandardAcl.fromAclBinding(AclRequests.bindingOf(acl)));
                known.add(id);
            }
        });
    }

    private static org.apache.kafka.common.Uuid idOf(Uuid id) {
        return org.apache.kafka.common.Uuid.fromString(id.toString());
    }
}
