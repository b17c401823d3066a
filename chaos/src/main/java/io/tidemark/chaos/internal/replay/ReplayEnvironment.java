package io.tidemark.chaos.internal.replay;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.instances.ScheduledTasks;
import io.tidemark.chaos.internal.engine.report.RunOutput;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.stores.SavedStores;
import io.tidemark.chaos.internal.stores.StoreGuard;
import java.time.Duration;
import java.util.List;

/**
 * What all replays of one test share.
 *
 * @param cluster that of the test
 * @param factories one for each instance that the test has
 */
record ReplayEnvironment(
        Cluster cluster,
        List<Program.Factory> factories,
        SavedStores stores,
        StoreGuard guard,
        RunOutput output,
        Duration patience,
        ScheduledTasks tasks,
        TestTerms terms) {
    SuiteLimits limits() {
        return terms.limits();
    }
}
