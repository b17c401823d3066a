package io.tidemark.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.faults.disk.DiskOperation;
import io.tidemark.broker.log.directory.PreviousShutdown;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Stops a node before each change that an operation makes to the disk. Either the process is killed, and everything
 * written is still in the page cache; or the power is lost, and a random part of what was not forced is gone. Some
 * nodes crash again during recovery. After the restart the log must be one that was written, with everything that was
 * forced.
 *
 * <p>Defects that this test has found when they were introduced into the code on purpose, one at a time:
 *
 * <pre>
 * truncation    not forced; recovery point not lowered durably; transaction indexes not truncated; folder not forced
 *               after a deletion; segments deleted from the first to the last
 * flush         logs not forced; indexes of closed segments not forced
 * close         indexes of the last segment not forced
 * recovery      checksums not verified; transaction indexes not rebuilt; gaps accepted without compaction; segments
 *               after a torn one kept; leader epochs restored from some segments only; snapshots above the log end
 *               offset used; an empty segment left after a gap; indexes rebuilt below a recovery point that is not
 *               lowered; a recovery point above the log end offset kept (seed 18); indexes trusted that were still open
 *               at the recovery point (seed 515)
 * compaction    the replacement not forced; superseding records, or the names of their files, not forced (seed 500); a
 *               cancelled swap not deleted durably; a .swap file trusted beside .cleaned files
 * </pre>
 *
 * <p>{@code -Dio.tidemark.crash.seconds=3600} runs the test for that long; {@code -Dio.tidemark.crash.seed=n} begins at that
 * seed.
 */
@Execution(ExecutionMode.CONCURRENT)
class CrashTableTest {
    /** Only every second seed compacts in all actions. */
    private static final int FEW_SEEDS = 2;

    private static final int SEEDS = 8;
    private static final int LEAST_POINTS_PER_SEED = 250;

    @Test
    void whereverANodeStopsItsLogComesUpWhole() {
        crashWithSeeds(
                Long.getLong("io.tidemark.crash.seed", 1), FEW_SEEDS, Long.getLong("io.tidemark.crash.seconds", 0));
    }

    @Test
    @Tag("slow")
    void whereverANodeStopsItsLogComesUpWholeWithMoreSeeds() {
        crashWithSeeds(1 + FEW_SEEDS, SEEDS - FEW_SEEDS, 0);
    }

    private static void crashWithSeeds(long first, int seeds, long seconds) {
        long until = System.nanoTime() + seconds * 1_000_000_000L;
        int points = 0;
        for (long seed = first; seed < first + seeds || System.nanoTime() < until; seed++) {
            for (CrashScript.Action action : CrashScript.Action.values()) {
                points += crashAtEachPoint(seed, action);
            }
        }
        assertThat(points).as("crash points").isGreaterThanOrEqualTo(seeds * LEAST_POINTS_PER_SEED);
    }

    private static int crashAtEachPoint(long seed, CrashScript.Action action) {
        int points = 0;
        boolean more = true;
        for (int operations = 0; more; operations++) {
            more = crashAfter(operations, seed, action, false, 0);
            points++;
            for (int loss = 0; loss < lossesOfNames(action); loss++) {
                crashAfter(operations, seed, action, true, loss);
                points++;
            }
        }
        return points;
    }

    /**
     * Returns the number of power losses to try per step; operations that rename several files have more possible
     * outcomes.
     */
    private static int lossesOfNames(CrashScript.Action action) {
        return switch (action) {
            case COMPACTION, FINISHED_SWAP, RETENTION -> 4;
            default -> 1;
        };
    }

    /** Returns false if the operation completed before the stop. */
    private static boolean crashAfter(int operations, long seed, CrashScript.Action action, boolean power, int loss) {
        CrashScript script = null;
        int before = 0;
        try {
            script = new CrashScript(seed, seed % 2 == 0 || action.compacts());
            script.setUp(action);
            before = script.disk.changeCount();
            script.disk.stopAfter(operations);
            boolean interrupted = interrupted(script, action);
            script.bench.directory.abandon();
            comeUp(script, new SplittableRandom((seed * 1_000 + operations) * 10 + loss), power);
            return interrupted;
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError(describe(script, before, operations, seed, action, power), e);
        }
    }

    private static boolean interrupted(CrashScript script, CrashScript.Action action) throws IOException {
        try {
            script.run(action);
            return script.disk.stopped();
        } catch (IOException e) {
            if (!script.disk.stopped()) {
                throw e;
            }
            return true;
        }
    }

    private static void comeUp(CrashScript script, SplittableRandom random, boolean power) throws IOException {
        script.noteSegments();
        crash(script, random, power);
        if (random.nextInt(4) == 0) {
            script.disk.stopAfter(random.nextInt(12));
            script.steps.add("crash, start and crash again");
            try {
                script.open();
            } catch (IOException e) {
                if (!script.disk.stopped()) {
                    throw e;
                }
            }
            script.bench.directory.abandon();
            crash(script, random, power);
        }
        if (script.compacts && random.nextInt(4) == 0) {
            script.steps.add("compact no more");
            script.bench.configs.put("cleanup.policy", "delete");
        }
        StrayFiles strays = random.nextInt(3) == 0 ? StrayFiles.plantedIn(script.bench, random) : null;
        script.steps.add(strays == null ? "crash and start" : "crash, plant strays and start");
        PreviousShutdown lastStop = RecoveredLog.lastStop(script.bench);
        TornSegment torn = TornSegment.in(script.bench, lastStop);
        script.open();
        torn.check(script.bench.log);
        RecoveredLog recovered = new RecoveredLog(script.bench, lastStop);
        // When a log is emptied, its snapshots are deleted first.
        boolean forgot = power || script.isThrownAway();
        recovered.check(script, forgot);
        if (strays != null) {
            strays.check(script.bench);
        }
        script.written.cameUpAs(
                recovered.batches(),
                script.bench.log.logStartOffset(),
                script.bench.log.logEndOffset(),
                script.segmentStarts());
        goOn(script, random, lastStop, power, forgot);
    }

    private static void crash(CrashScript script, SplittableRandom random, boolean power) {
        script.bench.loop.forgetTimers();
        if (power) {
            script.disk.powerLoss(random.nextLong());
        } else {
            script.written.killed();
            script.disk.restart();
        }
    }

    /** Checks that the recovered log is usable: everything forced from now on must survive the next power loss. */
    private static void goOn(
            CrashScript script, SplittableRandom random, PreviousShutdown lastStop, boolean power, boolean forgot)
            throws IOException {
        script.append();
        script.flush();
        RecoveredLog forced = new RecoveredLog(script.bench, lastStop);
        forced.check(script, forgot);
        script.append();
        script.bench.directory.abandon();
        crash(script, random, power);
        script.steps.add("crash and start once more");
        PreviousShutdown nextStop = RecoveredLog.lastStop(script.bench);
        script.open();
        RecoveredLog again = new RecoveredLog(script.bench, nextStop);
        again.check(script, forgot);
        assertThat(again.batches())
                .containsAll(forced.batches().stream()
                        .filter(batch -> batch.baseOffset() >= script.written.greatestStart())
                        .toList());
    }

    private static String describe(
            @Nullable CrashScript script,
            int before,
            int operations,
            long seed,
            CrashScript.Action action,
            boolean power) {
        StringBuilder text = new StringBuilder("Seed ")
                .append(seed)
                .append(", ")
                .append(action)
                .append(power ? ", power lost" : ", killed")
                .append(" after ")
                .append(operations)
                .append(" of its operations. Repeat with -Dio.tidemark.crash.seed=")
                .append(seed);
        if (script != null) {
            text.append("\n  steps: ").append(String.join("; ", script.steps));
            List<DiskOperation> changes = script.disk.changes();
            changes.subList(Math.min(before, changes.size()), changes.size())
                    .forEach(change -> text.append("\n  ").append(change));
        }
        return text.toString();
    }
}
