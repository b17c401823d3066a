package io.tidemark.broker.api.coordinator;

import io.tidemark.broker.protocol.ErrorCode;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * A kind of coordinator that FindCoordinator finds.
 *
 * @param keyType Kafka's id of the kind
 * @param topic the internal topic that stores the state of these coordinators
 * @param partitionOf returns the partition of the topic that stores a key
 * @param isValid whether a text can be a key
 */
public record CoordinatorKind(
        byte keyType, String topic, ToIntFunction<String> partitionOf, Predicate<String> isValid) {
    /** The key type of group ids. */
    public static final byte GROUP = 0;

    /** The key type of transactional ids. */
    public static final byte TRANSACTION = 1;

    static final byte SHARE = 2;

    /** The coordinators of groups of all types, by group id. */
    public static CoordinatorKind ofGroups(CoordinatorAccess<?> groups) {
        return of(GROUP, groups, key -> true);
    }

    /** The coordinators of transactions, by transactional id. */
    public static CoordinatorKind ofTransactions(CoordinatorAccess<?> transactions) {
        return of(TRANSACTION, transactions, key -> true);
    }

    /**
     * The coordinators that store the deliveries to share groups (KIP-932).
     *
     * @param isValid whether a text is the key of a share partition
     */
    public static CoordinatorKind ofShareGroups(CoordinatorAccess<?> shares, Predicate<String> isValid) {
        return of(SHARE, shares, isValid);
    }

    private static CoordinatorKind of(byte keyType, CoordinatorAccess<?> access, Predicate<String> isValid) {
        return new CoordinatorKind(keyType, access.runtime().topic(), access::partitionOf, isValid);
    }

    /** Returns NONE, or the error for a key that no coordinator can have. */
    ErrorCode check(String key) {
        return isValid.test(key) ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
    }
}
