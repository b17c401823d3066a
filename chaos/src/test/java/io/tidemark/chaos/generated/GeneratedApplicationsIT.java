package io.tidemark.chaos.generated;

import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * Checks the properties of the judge on real applications. They use H2, and under {@code .ci/services} also PostgreSQL, MariaDB and
 * Redis. {@code -Dio.tidemark.judge.from} and {@code -Dio.tidemark.judge.seeds} choose other seeds, as {@code .ci/soak judge-applications}
 * does.
 */
@Tag("slow")
class GeneratedApplicationsIT {
    /** They mostly wait. Redis has databases for 15. */
    private static final int AT_A_TIME = Integer.getInteger("io.tidemark.judge.threads", 8);

    /** A variant takes minutes, with its old rows or at its speed. */
    private static final int ONE_VARIANT_IN = 10;

    private final BlockingQueue<Integer> slots =
            new LinkedBlockingQueue<>(IntStream.rangeClosed(1, 15).boxed().toList());

    private final Map<DatabaseServer.Product, ReadWriteLock> databases = new ConcurrentHashMap<>();

    @Test
    void propertiesHoldForRealApplications() throws InterruptedException {
        Seeds.check("judge-applications", Seeds.chosenOr(LongStream.of(237, 596)), AT_A_TIME, this::check);
    }

    @Test
    @Tag("long")
    @DisabledIfSystemProperty(
            named = "io.tidemark.judge.from",
            matches = ".+",
            disabledReason = "Other seeds are chosen")
    void propertiesHoldForWindowsAndTimers() throws InterruptedException {
        Seeds.check("judge-applications", List.of(1_144L, 1_242L, 1_265L, 1_964L), AT_A_TIME, this::check);
    }

    @Test
    @Tag("long")
    @DisabledIfSystemProperty(
            named = "io.tidemark.judge.from",
            matches = ".+",
            disabledReason = "Other seeds are chosen")
    void propertiesHoldForBinaryRecordsAndUnroutedHttp() throws InterruptedException {
        Seeds.check(
                "judge-applications", List.of(2_021L, 2_022L, 2_024L, 2_127L, 2_624L, 4_624L), AT_A_TIME, this::check);
    }

    private void check(Design design, Tally tally) throws Exception {
        DatabaseServer.Product product = DatabaseServer.Product.of(design);
        Lock turn = turnOf(design, product);
        int slot = slots.take();
        turn.lock();
        try (DatabaseServer server = new DatabaseServer(product, slot)) {
            tally.addDatabase(Table.allOf(design.wrong()).isEmpty() ? "no database" : server.product.name());
            new JudgeProperties(design, (same, form, allowed) -> RealRun.verify(server, design, form, allowed), tally)
                    .check(design.seed() % ONE_VARIANT_IN == 0);
        } finally {
            turn.unlock();
            slots.add(slot);
        }
    }

    /** Designs share the database of a server. With a listed trigger, all its tables are watched, so such a design runs alone. */
    private Lock turnOf(Design design, DatabaseServer.Product product) {
        ReadWriteLock database = databases.computeIfAbsent(product, first -> new ReentrantReadWriteLock());
        return design.correct().extra() == Application.Extra.TRIGGER && product != DatabaseServer.Product.H2
                ? database.writeLock()
                : database.readLock();
    }
}
