package io.tidemark.chaos.schedule;

import io.tidemark.broker.types.ApiStatus;

/** @deprecated Use {@link FaultSeverity}, whose constants these are. */
@Deprecated
@ApiStatus.Stable
public final class Harm {
    public static final FaultSeverity NONE = FaultSeverity.NONE;
    public static final FaultSeverity PASSING = FaultSeverity.PASSING;
    public static final FaultSeverity BROKER = FaultSeverity.BROKER;
    public static final FaultSeverity BEYOND = FaultSeverity.DATA_LOSS;

    private Harm() {}
}
