package io.tidemark.chaos.internal.suite.nearmiss;

import io.tidemark.Cluster;
import java.util.function.Function;

/** A kind of loss that an application can be close to. */
public enum Risk {
    UNREPLICATED_WRITE(UnreplicatedWrite::new),
    SPLIT_KEY(SplitKey::new),
    BACKWARD_COMMIT(BackwardCommit::new),
    SLOW_TRANSACTION(SlowTransaction::new),
    SLOW_POLL(SlowPoll::new);

    private final Function<Cluster, RiskWatch> create;

    Risk(Function<Cluster, RiskWatch> create) {
        this.create = create;
    }

    /** Returns true if the first run alone shows that the loss is possible. A correct application can look like the others. */
    public boolean isCertain() {
        return this == UNREPLICATED_WRITE || this == SLOW_TRANSACTION;
    }

    /** Looks for a near miss, until the result is closed. */
    public RiskWatch watch(Cluster cluster) {
        return create.apply(cluster).begin(null);
    }

    /** Causes the loss that a near miss of the first run came close to, until the result is closed. */
    public RiskWatch provoke(Cluster cluster, RiskWatch.Trial trial) {
        return create.apply(cluster).begin(trial);
    }
}
