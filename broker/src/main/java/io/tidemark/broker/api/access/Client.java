package io.tidemark.broker.api.access;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.acl.Verdict;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.KafkaPrincipal;
import io.tidemark.broker.types.Uuid;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The client that sent a request, and its rights at that moment. */
final class Client {
    private final Rights rights;
    private final MetadataImage image;
    private final KafkaPrincipal principal;
    private final String host;
    private final boolean hasOnlyTopicIds;
    private final Consumer<String> log;

    /** @param log receives a sentence for each operation that is refused */
    Client(Rights rights, MetadataImage image, RequestContext context, Consumer<String> log) {
        this.rights = rights;
        this.image = image;
        this.principal = context.principal();
        this.host = host(context.clientAddress());
        this.hasOnlyTopicIds = hasOnlyTopicIds(context);
        this.log = log;
    }

    static String host(@Nullable InetSocketAddress address) {
        return address == null || address.getAddress() == null
                ? ""
                : address.getAddress().getHostAddress();
    }

    /** The metadata that the rights are taken from. */
    MetadataImage image() {
        return image;
    }

    /** Returns whether the client may carry out an operation that it has requested. A refusal is logged. */
    boolean may(AclOperation operation, ResourceType type, String name) {
        Verdict verdict = rights.decide(operation, type, name, true);
        if (!verdict.isAllowed()) {
            String resource = type == ResourceType.CLUSTER
                    ? "the cluster"
                    : type.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + name;
            log.accept(principal + " at " + host + " may not " + operation + " " + resource + ": " + verdict.reason());
        }
        return verdict.isAllowed();
    }

    /** Returns the error for an operation that the client has requested, or NONE if it may carry it out. */
    ErrorCode refusal(AclOperation operation, ResourceType type, String name) {
        return may(operation, type, name) ? ErrorCode.NONE : type.refusal();
    }

    /** Returns whether the client may carry out an operation that it has not requested by name. Logs nothing. */
    boolean mayQuietly(AclOperation operation, ResourceType type, String name) {
        return rights.decide(operation, type, name, false).isAllowed();
    }

    boolean mayQuietlyOnCluster(AclOperation operation) {
        return mayQuietly(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /** Returns whether the client may carry out the operation on at least one resource of the type. */
    boolean mayOnAny(AclOperation operation, ResourceType type) {
        return rights.allowsAny(operation, type);
    }

    /** Returns true if the authorizer has failed to decide on one of the operations so far. */
    boolean isUndecided() {
        return rights.hasFailed();
    }

    /**
     * Returns the operations that the client may carry out on a resource, as bits of their codes.
     *
     * @param all the operations that exist for the type
     */
    int operations(ResourceType type, String name, int all) {
        int allowed = 0;
        for (AclOperation operation : AclOperation.values()) {
            int bit = 1 << operation.code();
            if ((all & bit) != 0 && mayQuietly(operation, type, name)) {
                allowed |= bit;
            }
        }
        return allowed;
    }

    /**
     * Returns the name of the topic that a request means; null if it has only an unknown id. If it has a name and an id,
     * the id counts, as it does for the handler of Metadata.
     */
    @Nullable
    String topicName(@Nullable String name, Uuid topicId) {
        TopicImage topic = image.topics().topic(topicId);
        if (topic != null) {
            return topic.name();
        }
        return topicId.isZero() && !hasOnlyTopicIds ? name : null;
    }

    /** In these versions, an empty name is a missing field. In the others it is a name, which needs a right too. */
    private static boolean hasOnlyTopicIds(RequestContext context) {
        return switch (context.apiKey()) {
            case PRODUCE, FETCH -> context.apiVersion() >= 13;
            case OFFSET_COMMIT, OFFSET_FETCH -> context.apiVersion() >= 10;
            case TXN_OFFSET_COMMIT -> context.apiVersion() >= 6;
            default -> false;
        };
    }
}
