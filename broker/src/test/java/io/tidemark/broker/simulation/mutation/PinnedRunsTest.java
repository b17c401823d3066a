package io.tidemark.broker.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs seeds that reach a rare case only if a node always asks the same controller for the quorum's leader. The cases do
 * not depend on that choice, but every later random number of a run does.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class PinnedRunsTest {
    private static final Mutation SAME_CONTROLLER = new Mutation(
            "a node always asks the same controller for the leader",
            "progress",
            "quorum/QuorumFetcher",
            "nextProbe(last)",
            "addresses.another(last)");

    private static MutantLoader broker;

    @BeforeAll
    static void load(@TempDir Path folder) throws IOException {
        broker = MutantLoader.of(SAME_CONTROLLER, folder);
    }

    @AfterAll
    static void close() throws IOException {
        broker.close();
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "-414+TIERING, a lost answer with the assignment of a share member",
        "16485764569660+COMPACTION+OLDER_RELEASE, a share partition that is initialized twice",
        "16485764580136+COMPACTION, a controller that still shuts down at the heal",
        "16485764565991+COMPACTION+DELETION+COMPRESSION+DIRECTORIES+OLDER_RELEASE, a disk that fails during a truncation",
        "16485764606685+DIRECTORIES, a sequence that a replaced leader does not know",
        "16485764609067+COMPACTION+DELETION+COMPRESSION+OLDER_RELEASE, an error in place of the tasks of a member",
        "16485764616520+DELETION+OLDER_RELEASE, a share partition that is initialized in two epochs",
        "16485764619295+COMPACTION+COMPRESSION, a late commit to a group that was created again",
        "37626293102053+COMPRESSION+OLDER_RELEASE, a cancelled reassignment that elects a replica outside the ISR",
        "37626293108707+TIERING, a retry of a batch that is only in remote storage",
        "16656388425089+DIRECTORIES, a duplicate of a fenced producer at a replaced leader",
        "16705469047672+COMPACTION+DELETION+TIERING, remote epochs that start after a deletion that the leader has lost",
        "6421435882612+COMPACTION+DIRECTORIES+TIERING, a transaction that ends during the remote reads",
        "16485764615206+DELETION+OLDER_RELEASE+SLOW_DISK, metadata that stores no directories",
        "16485764612886, a broker that becomes leader while it verifies a transaction",
        "16485764616838+COMPACTION+COMPRESSION+DIRECTORIES, the high watermark of a deleted topic in another directory"
    })
    void everyRuleHolds(String run, String what) {
        assertThat(broker.failure(run)).as(what).isEmpty();
    }
}
