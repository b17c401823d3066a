package io.tidemark.internal.explain.causes;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.ErrorSeen;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds clients that an error or a quota holds up. Errors of writes belong to {@link WriteFates}. */
final class ClientCauses {
    private static final Set<ErrorCode> ROUTINE = Set.of(
            ErrorCode.MEMBER_ID_REQUIRED,
            ErrorCode.REBALANCE_IN_PROGRESS,
            ErrorCode.TOPIC_ALREADY_EXISTS,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.STALE_MEMBER_EPOCH,
            ErrorCode.FENCED_LEADER_EPOCH,
            ErrorCode.NOT_LEADER_OR_FOLLOWER);

    private ClientCauses() {}

    static Stream<Cause> errors(Facts facts) {
        return facts.account.errors().stream()
                .filter(seen -> seen.count() > 1 || !seen.error().isRetriable())
                .filter(seen -> !seen.isOvercome()
                        && seen.api() != ApiKey.PRODUCE
                        && (facts.isInjected(seen) || !ROUTINE.contains(seen.error())))
                .map(seen -> causeOf(facts, seen));
    }

    static Cause causeOf(Facts facts, ErrorSeen seen) {
        boolean isInjected = facts.isInjected(seen);
        Cause cause = new Cause(
                        isInjected && !seen.error().isRetriable() ? Cause.Weight.HARM : weightOf(seen),
                        seen.when(),
                        Words.client(seen.clientId()) + " got " + Words.of(seen.error(), isInjected) + " for "
                                + seen.api()
                                + (seen.subject().isEmpty() ? "" : " of [" + seen.subject() + "]")
                                + (seen.count() > 1 ? ", " + seen.count() + " times" : "")
                                + (isInjected ? "" : messageOf(seen) + Cures.of(seen.error())))
                .ofClient(seen.clientId());
        return cause.inTopics(topicsOf(seen));
    }

    /** The subject of the other APIs is a group or a transactional id. */
    private static List<String> topicsOf(ErrorSeen seen) {
        return switch (seen.api()) {
            case METADATA, CREATE_TOPICS -> List.of(seen.subject());
            case PRODUCE, FETCH, SHARE_FETCH, LIST_OFFSETS, OFFSET_FETCH ->
                List.of(seen.subject().substring(0, Math.max(0, seen.subject().lastIndexOf('-'))));
            default -> List.of();
        };
    }

    private static Cause.Weight weightOf(ErrorSeen seen) {
        if (seen.error().isRetriable()) {
            return Cause.Weight.UNUSUAL;
        }
        // A member that was removed joins again.
        return isOfRights(seen.error())
                        || seen.error() == ErrorCode.UNKNOWN_MEMBER_ID
                        || seen.error() == ErrorCode.ILLEGAL_GENERATION
                ? Cause.Weight.UNUSUAL
                : Cause.Weight.HARM;
    }

    static String messageOf(ErrorSeen seen) {
        return seen.message().isEmpty() ? "" : ": " + seen.message().replaceFirst("\\.$", "");
    }

    static boolean isOfRights(ErrorCode error) {
        return error.name().endsWith("AUTHORIZATION_FAILED") || error.name().contains("SASL");
    }

    static Stream<Cause> throttled(Account account) {
        return account.clients().values().stream()
                .filter(client -> client.throttleMs() > 0)
                .map(client -> Cause.unusual(
                                client.lastSeen(),
                                "A quota has held " + Words.client(client.id()) + " back for up to "
                                        + client.throttleMs() + " ms. Raise the quota, or wait longer")
                        .ofClient(client.id()));
    }

    static boolean isAdmin(ClientProfile client) {
        return client.hasSent(ApiKey.CREATE_TOPICS) || client.id().contains("admin");
    }

    /** A producer without idempotence shows nothing but lookups of metadata before its first write. */
    static boolean mayProduce(ClientProfile client) {
        return client.hasSent(ApiKey.PRODUCE, ApiKey.INIT_PRODUCER_ID)
                || !(isAdmin(client)
                        || client.id().contains("consumer")
                        || client.hasSent(ApiKey.FIND_COORDINATOR, ApiKey.LIST_OFFSETS, ApiKey.FETCH));
    }
}
