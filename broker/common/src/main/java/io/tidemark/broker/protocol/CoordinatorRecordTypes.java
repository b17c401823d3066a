package io.tidemark.broker.protocol;

import org.jspecify.annotations.Nullable;

/** The record types in the partitions of a coordinator, by the number at the start of a record's key. */
@org.jetbrains.annotations.ApiStatus.Internal
public interface CoordinatorRecordTypes {
    /** Creates an empty key of a type, or returns null if the type is unknown. */
    @Nullable
    ApiMessage newKey(short type);

    /** Creates an empty value of a type, or returns null if the type is unknown. */
    @Nullable
    ApiMessage newValue(short type);
}
