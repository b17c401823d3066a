package io.tidemark.chaos.judge.replay;

import io.tidemark.Cluster;
import io.tidemark.chaos.judge.report.RunOutput;
import io.tidemark.chaos.judge.restore.SavedStores;
import io.tidemark.chaos.judge.restore.StoreGuard;
import io.tidemark.chaos.judge.run.Program;
import java.time.Duration;
import java.util.List;

/**
 * What all replays of one test share.
 *
 * @param cluster that of the test
 * @param factories one for each instance that the test has
 */
record Setting(
        Cluster cluster,
        List<Program.Factory> factories,
        SavedStores stores,
        StoreGuard guard,
        RunOutput output,
        Duration patience) {}
