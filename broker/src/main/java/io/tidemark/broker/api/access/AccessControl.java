package io.tidemark.broker.api.access;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.AclSet;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.acl.StandardAuthorizer;
import io.tidemark.broker.acl.Verdict;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.RetainedRecords;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.types.KafkaPrincipal;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Guards the request handlers of a node by the ACLs in its metadata. A broker leaves requests that it forwards to the
 * controller, which has the newest ACLs.
 */
public final class AccessControl {
    private static final NodeLog LOG = NodeLog.of(AccessControl.class);

    /** The number of different refusals that are remembered in order not to log them again. */
    private static final int MAX_LOGGED_REFUSALS = 1000;

    private final StandardAuthorizer authorizer;
    private final @Nullable PluginAccess plugin;
    private final AccessRules rules;
    private final Supplier<MetadataImage> metadata;
    private final KafkaPrincipal node;
    private final String nodesListener;
    private final boolean isController;
    private final Set<String> loggedRefusals = new LinkedHashSet<>();
    private RetainedRecords source = RetainedRecords.EMPTY;
    private AclSet acls = AclSet.EMPTY;

    private AccessControl(
            ConfigValues values,
            AccessRules rules,
            boolean isController,
            KafkaPrincipal node,
            String nodesListener,
            Supplier<MetadataImage> metadata,
            @Nullable PluginAccess plugin) {
        Set<KafkaPrincipal> superUsers = superUsers(values);
        superUsers.add(node);
        this.authorizer =
                new StandardAuthorizer(superUsers, values.booleanValue(BrokerConfigs.ALLOW_EVERYONE_IF_NO_ACL_FOUND));
        this.plugin = plugin;
        this.rules = rules;
        this.metadata = metadata;
        this.node = node;
        this.isController = isController;
        this.nodesListener = nodesListener;
    }

    /**
     * Creates the access control for the listeners of a broker with an authorizer.
     *
     * @param node the principal of requests from this process, which is a super user
     * @param nodesListener the name of a listener that only nodes use, and without a login, or an empty name. Its
     *     requests are not checked
     * @param plugin the authorizer of the user; null for Kafka's standard one
     */
    public static AccessControl ofBroker(
            ConfigValues values,
            KafkaPrincipal node,
            String nodesListener,
            Supplier<MetadataImage> metadata,
            @Nullable PluginAccess plugin) {
        AccessRules rules = new AccessRules(values.booleanValue(BrokerConfigs.AUTO_CREATE_TOPICS_ENABLE));
        return new AccessControl(values, rules, false, node, nodesListener, metadata, plugin);
    }

    /** Creates the access control for the listeners of a controller with an authorizer. */
    public static AccessControl ofController(
            ConfigValues values, KafkaPrincipal node, Supplier<MetadataImage> metadata, @Nullable PluginAccess plugin) {
        return new AccessControl(values, AccessRules.ofController(), true, node, "", metadata, plugin);
    }

    /** Returns true if the configs select an authorizer. */
    public static boolean isEnabled(ConfigValues values) {
        return !values.stringValue(BrokerConfigs.AUTHORIZER_CLASS_NAME).isEmpty();
    }

    /** Returns the principals in {@code super.users}. */
    public static Set<KafkaPrincipal> superUsers(ConfigValues values) {
        Set<KafkaPrincipal> users = new LinkedHashSet<>();
        // A limit of 0 drops trailing empty entries, as Kafka does.
        for (String text : values.stringValue(BrokerConfigs.SUPER_USERS).split(";", 0)) {
            String user = text.strip();
            int colon = user.indexOf(':');
            if (!user.isEmpty() && colon < 1) {
                throw new InvalidConfigException("Config " + BrokerConfigs.SUPER_USERS + " has a user [" + user
                        + "]; expected User:name, separated by semicolons");
            }
            if (!user.isEmpty()) {
                users.add(new KafkaPrincipal(user.substring(0, colon), user.substring(colon + 1)));
            }
        }
        return users;
    }

    /** Returns a handler that serves what the client may do, and refuses the rest. */
    public <Q extends ApiMessage> ApiHandler<Q> guard(ApiHandler<Q> handler) {
        return new GuardedHandler<>(
                this, plugin == null ? handler : plugin.serving(handler), rules.of(handler.apiKey()));
    }

    /**
     * Returns a handler for requests that this broker forwards to the controller, which checks them. The parts on which
     * the broker acts before that are checked here.
     */
    public <Q extends ApiMessage> ApiHandler<Q> trust(ApiHandler<Q> handler) {
        ApiHandler<Q> trusted = new TrustedHandler<>(handler, nodesListener, node);
        return handler.apiKey() == ApiKey.INCREMENTAL_ALTER_CONFIGS ? guard(trusted) : trusted;
    }

    /** Returns true if the client may do everything, so that its request needs no check. */
    boolean isUnlimited(RequestContext context) {
        if (context.listenerName().equals(nodesListener)) {
            return true;
        }
        // A plugin decides on super users too, except where nodes log in to a controller as one.
        return plugin == null || (isController && !context.isForwarded())
                ? authorizer.isSuperUser(context.principal())
                : context.principal().equals(node);
    }

    /** Returns true if the authorizer is a plugin, which may fail to decide. */
    boolean mayFail() {
        return plugin != null;
    }

    /** Returns false while the authorizer of the user is starting, or cannot take the current ACLs. */
    boolean isReady() {
        return plugin == null
                || (plugin.isReady() && plugin.update(metadata.get().carried()));
    }

    Client client(RequestContext context) {
        MetadataImage image = metadata.get();
        if (image.carried() != source) {
            source = image.carried();
            acls = AclSet.of(source.accessControlEntries());
            loggedRefusals.clear();
        }
        Rights rights = plugin == null
                ? new ByAcls(authorizer, acls, context.principal(), Client.host(context.clientAddress()))
                : plugin.rightsOf(context);
        return new Client(rights, image, context, this::log);
    }

    private record ByAcls(StandardAuthorizer authorizer, AclSet acls, KafkaPrincipal principal, String host)
            implements Rights {
        @Override
        public Verdict decide(AclOperation operation, ResourceType type, String name, boolean isRequested) {
            return authorizer.decide(acls, principal, host, operation, type, name);
        }

        @Override
        public boolean allowsAny(AclOperation operation, ResourceType type) {
            return authorizer.allowsAny(acls, principal, host, operation, type);
        }
    }

    /** Logs a refusal once, because clients often repeat refused requests. */
    private void log(String refusal) {
        if (loggedRefusals.size() < MAX_LOGGED_REFUSALS && loggedRefusals.add(refusal)) {
            LOG.refusal("{}", refusal);
        }
    }
}
