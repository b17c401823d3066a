package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.state.TransactionOutcome;

/** @deprecated Use {@link TransactionOutcome}, whose constants these are. */
@Deprecated
@ApiStatus.Stable
public final class TransactionFate {
    public static final TransactionOutcome PLAIN = TransactionOutcome.PLAIN;
    public static final TransactionOutcome COMMITTED = TransactionOutcome.COMMITTED;
    public static final TransactionOutcome ABORTED = TransactionOutcome.ABORTED;
    public static final TransactionOutcome OPEN = TransactionOutcome.OPEN;

    private TransactionFate() {}
}
