package io.tidemark.broker.api.access;

import io.tidemark.broker.acl.AclSet;
import io.tidemark.broker.acl.StandardAuthorizer;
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

/**
 * Guards the request handlers of a node by the ACLs in its metadata. A broker leaves requests that it forwards to the
 * controller, which has the newest ACLs.
 */
public final class AccessControl {
    private static final NodeLog LOG = NodeLog.of(AccessControl.class);

    /** The number of different refusals that are remembered in order not to log them again. */
    private static final int MAX_LOGGED_REFUSALS = 1000;

    private final StandardAuthorizer authorizer;
    private final AccessRules rules;
    private final Supplier<MetadataImage> metadata;
    private final KafkaPrincipal node;
    private final String nodesListener;
    private final Set<String> loggedRefusals = new LinkedHashSet<>();
    private RetainedRecords source = RetainedRecords.EMPTY;
    private AclSet acls = AclSet.EMPTY;

    private AccessControl(
            ConfigValues values,
            AccessRules rules,
            KafkaPrincipal node,
            String nodesListener,
            Supplier<MetadataImage> metadata) {
        Set<KafkaPrincipal> superUsers = superUsers(values);
        superUsers.add(node);
        this.authorizer =
                new StandardAuthorizer(superUsers, values.booleanValue(BrokerConfigs.ALLOW_EVERYONE_IF_NO_ACL_FOUND));
        this.rules = rules;
        this.metadata = metadata;
        this.node = node;
        this.nodesListener = nodesListener;
    }

    /**
     * Creates the access control for the listeners of a broker with an authorizer.
     *
     * @param node the principal of requests from this process, which is a super user
     * @param nodesListener the name of a listener that only nodes use, and without a login, or an empty name. Its
     *     requests are not checked
     */
    public static AccessControl ofBroker(
            ConfigValues values, KafkaPrincipal node, String nodesListener, Supplier<MetadataImage> metadata) {
        AccessRules rules = new AccessRules(values.booleanValue(BrokerConfigs.AUTO_CREATE_TOPICS_ENABLE));
        return new AccessControl(values, rules, node, nodesListener, metadata);
    }

    /** Creates the access control for the listeners of a controller with an authorizer. */
    public static AccessControl ofController(
            ConfigValues values, KafkaPrincipal node, Supplier<MetadataImage> metadata) {
        return new AccessControl(values, AccessRules.ofController(), node, "", metadata);
    }

    /** Returns true if the configs select an authorizer. */
    public static boolean isEnabled(ConfigValues values) {
        return !values.stringValue(BrokerConfigs.AUTHORIZER_CLASS_NAME).isEmpty();
    }

    private static Set<KafkaPrincipal> superUsers(ConfigValues values) {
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
        return new GuardedHandler<>(this, handler, rules.of(handler.apiKey()));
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
        return context.listenerName().equals(nodesListener) || authorizer.isSuperUser(context.principal());
    }

    Client client(RequestContext context) {
        MetadataImage image = metadata.get();
        if (image.carried() != source) {
            source = image.carried();
            acls = AclSet.of(source.accessControlEntries());
            loggedRefusals.clear();
        }
        return new Client(authorizer, acls, image, context, this::log);
    }

    /** Logs a refusal once, because clients often repeat refused requests. */
    private void log(String refusal) {
        if (loggedRefusals.size() < MAX_LOGGED_REFUSALS && loggedRefusals.add(refusal)) {
            LOG.refusal("{}", refusal);
        }
    }
}
