package io.tidemark;

import io.tidemark.broker.acl.Acl;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.Permission;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.security.AclSpec;
import io.tidemark.internal.lifecycle.AclChanges;
import io.tidemark.internal.support.waiting.Uninterrupted;
import java.util.List;
import java.util.function.Consumer;

/**
 * The rights of users, as ACLs. Unlike with Kafka's {@code Admin}, a change is in force on every running node when a
 * method returns. The cluster needs an authorizer, see {@link Cluster.Builder#authorizer()}.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().authorizer().topic("orders").start();
 * cluster.access().allow("billing", AclOperation.READ).onTopic("orders");
 * cluster.access().allow("billing", AclOperation.READ).onGroup("billing");
 * }</pre>
 *
 * <p>Clients without a login are the user {@code ANONYMOUS}.
 *
 * <p>The configs {@code super.users} and {@code allow.everyone.if.no.acl.found} have the effect that Kafka documents.
 * The nodes themselves have all rights. A client that connects to the controllers ({@code bootstrap.controllers}) needs
 * rights like any other. It logs in with SASL/PLAIN over {@code SASL_PLAINTEXT}, with the name and password of a
 * declared user.
 *
 * <h2>With your own authorizer or principal builder</h2>
 *
 * <ul>
 *   <li>Your authorizer gets the principal object that your builder has made. As in Kafka, a controller gets that
 *       object through the builder's {@code serialize} and {@code deserialize}, and a node that is both broker and
 *       controller has one authorizer for each role. A node has started only when the stages that {@code start} returns
 *       are complete.
 *   <li>A plain {@code Authorizer} serves {@code createAcls}, {@code describeAcls} and {@code deleteAcls} of
 *       {@code Admin}. The ACLs of a subclass of {@code StandardAuthorizer} are stored in the metadata log instead. It
 *       gets them through {@code addAcl} and {@code removeAcl}, and its {@code createAcls}, {@code deleteAcls} and
 *       {@code acls} are not called.
 *   <li>Your authorizer decides what {@code super.users} means, but super users who connect directly to a controller
 *       bypass both plugins. A node that you start yourself has all rights on a controller if its name, or the name
 *       that your builder gives it, is in {@code super.users}.
 *   <li>On Apache Kafka, both plugins also see the requests of the nodes and of Tidemark. Without TLS or a login, the
 *       nodes are {@code User:ANONYMOUS} there, and Tidemark adds that name to {@code super.users}.
 *   <li>The builder gets the TLS session, the SASL mechanism and user, and the property {@code OAUTHBEARER.token}, but
 *       no SASL extensions. If it throws an exception, the node closes the client's connection.
 * </ul>
 */
@ApiStatus.Stable
public final class ClusterAccess {
    private final AclChanges changes;
    private final SecurityChange.Recorder recorder;
    private final TestMistakes mistakes;

    ClusterAccess(AclChanges changes, SecurityChange.Recorder recorder, TestMistakes mistakes) {
        this.mistakes = mistakes;
        this.changes = changes;
        this.recorder = recorder;
    }

    /** Returns the same rights, and passes each change that is made through the returned object to a listener. */
    public ClusterAccess whenChanged(Consumer<SecurityChange> listener) {
        return new ClusterAccess(changes, recorder.and(listener), mistakes);
    }

    /**
     * Begins to allow a user some operations. The next call names the resource.
     *
     * @param user the name of the user, or {@code *} for all users
     */
    public Rule allow(String user, AclOperation... operations) {
        return rule(Permission.ALLOW, user, this::create, operations);
    }

    /** Begins to deny a user some operations, even if another ACL allows them. The next call names the resource. */
    public Rule deny(String user, AclOperation... operations) {
        return rule(Permission.DENY, user, this::create, operations);
    }

    /**
     * Begins to delete the ACLs that allow a user some operations. The next call names the resource, in the same way as
     * when the ACLs were created. It throws an {@link IllegalArgumentException} if there is no such ACL.
     *
     * <pre>{@code
     * cluster.access().revoke("billing", AclOperation.READ).onTopic("orders");
     * }</pre>
     */
    public Rule revoke(String user, AclOperation... operations) {
        return rule(Permission.ALLOW, user, this::delete, operations);
    }

    /** Deletes all ACLs of a user, both those that allow and those that deny. */
    public void revoke(String user) {
        String principal = AclSpec.principal(user);
        onDeleted(
                user,
                Uninterrupted.get(() -> changes.delete(acl -> acl.principal().equals(principal))));
    }

    /** Deletes all ACLs. */
    public void revokeAll() {
        onDeleted("*", Uninterrupted.get(() -> changes.delete(acl -> true)));
    }

    private Rule rule(Permission permission, String user, Consumer<AclSpec> change, AclOperation... operations) {
        Runnable onEnd = mistakes.expectFinalCall("a resource, such as onTopic(name)", Rule.class);
        return new Rule(permission, user, change, onEnd, operations);
    }

    private void create(AclSpec spec) {
        List<Acl> created = Uninterrupted.get(() -> changes.create(spec.acls()));
        if (!created.isEmpty()) {
            recorder.add("user " + spec.user(), "has new ACLs: " + created, () -> changes.delete(created::contains));
        }
    }

    private void delete(AclSpec spec) {
        List<Acl> wanted = spec.acls();
        List<Acl> deleted = Uninterrupted.get(() -> changes.delete(wanted::contains));
        if (deleted.isEmpty()) {
            throw new IllegalArgumentException("None of the ACLs " + wanted
                    + " exists, so nothing can be revoked. The cluster has " + changes.all());
        }
        onDeleted(spec.user(), deleted);
    }

    private void onDeleted(String user, List<Acl> deleted) {
        if (!deleted.isEmpty()) {
            recorder.add("user " + user, "has lost the ACLs " + deleted, () -> changes.create(deleted));
        }
    }

    /**
     * Operations that a user is to be allowed or denied, or whose ACLs are to be deleted. Each method names a resource
     * and changes the rights on it. A name that ends with {@code *} is a prefix, and {@code *} stands for all names.
     *
     * <pre>{@code
     * cluster.access().allow("billing", AclOperation.WRITE).onTopic("bills-*");
     * }</pre>
     */
    public static final class Rule {
        private final Permission permission;
        private final String user;
        private final Consumer<AclSpec> change;
        private final Runnable onEnd;
        private final List<AclOperation> operations;

        private Rule(
                Permission permission,
                String user,
                Consumer<AclSpec> change,
                Runnable onEnd,
                AclOperation... operations) {
            this.permission = permission;
            this.user = user;
            this.change = change;
            this.onEnd = onEnd;
            this.operations = List.of(operations);
        }

        public void onTopic(String name) {
            change(ResourceType.TOPIC, name);
        }

        public void onGroup(String groupId) {
            change(ResourceType.GROUP, groupId);
        }

        public void onTransactionalId(String transactionalId) {
            change(ResourceType.TRANSACTIONAL_ID, transactionalId);
        }

        /** Changes the rights on the delegation tokens of a user. */
        public void onUser(String owner) {
            change(ResourceType.USER, AclSpec.principal(owner));
        }

        public void onCluster() {
            change(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        }

        private void change(ResourceType type, String name) {
            onEnd.run();
            change.accept(new AclSpec(user, permission, operations, type, name));
        }
    }
}
