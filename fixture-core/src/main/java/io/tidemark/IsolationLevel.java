package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import java.util.Locale;

/** @deprecated Use {@link TopicHandle#readCommittedRecords()} or {@link TopicHandle#committedRecords()}, which need no level. */
@Deprecated
@ApiStatus.Stable
public enum IsolationLevel {
    READ_UNCOMMITTED,
    READ_COMMITTED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
