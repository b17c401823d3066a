package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.gateway.Gateways;
import io.tidemark.chaos.kills.KillPoint;
import io.tidemark.chaos.kills.KillSwitch;
import io.tidemark.chaos.kills.RequestLog;
import io.tidemark.spi.TestRun;
import io.tidemark.waiting.Wait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One run of a test in which the application is killed at one request and started again. */
final class KillRun implements TestRun {
    /** The time for an application to close and to start again, also on a slow machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final KillPoint point;
    private final ExpectedResult expected;
    private final RequestLog log;
    private final CompletableFuture<Void> restarted = new CompletableFuture<>();
    private final boolean areRecordsCompared;

    KillRun(KillPoint point, ExpectedResult expected) {
        this.point = point;
        this.expected = expected;
        this.log = new RequestLog(expected.settings().clientId());
        this.areRecordsCompared = !expected.settings().sameRecords().isEmpty();
    }

    @Override
    public String name() {
        return "killed " + point;
    }

    @Override
    public String play(List<?> arguments, Body test) throws Throwable {
        TestedApplication application = TestedApplication.in(arguments);
        LossWatch losses = new LossWatch(expected, application);
        KillSwitch kill = new KillSwitch(point, log, killed -> inThread(() -> restart(application, killed, losses)));
        try (Gateways gateways = new Gateways(application.cluster());
                application) {
            gateways.intercept(kill);
            application.connectThrough(gateways);
            if (!isKilled(application, kill, losses, test)) {
                return "The application did not send " + point.request().name() + " in this run";
            }
            expected.awaitWork(application.cluster(), log::commitsFor, () -> false);
            gateways.requireAlive();
        } catch (Throwable failure) {
            if (losses.hasInterrupted()) {
                expected.requireSameRecords(name(), application.cluster());
            }
            throw kill.killed() == null ? failure : ExpectedResult.explained(name(), failure);
        }
        expected.requireSameRecords(name(), application.cluster());
        return "";
    }

    /** Runs the test, and waits until the application runs again. Returns false if it was not killed. */
    private boolean isKilled(TestedApplication application, KillSwitch kill, LossWatch losses, Body test)
            throws Throwable {
        boolean isStopped = false;
        try {
            test.run();
            losses.end();
            if (kill.killed() == null) {
                // The test may end before the application has committed. It can be killed while it stops, too.
                isStopped = true;
                application.close();
            }
        } catch (Throwable failure) {
            if (restarted.isCompletedExceptionally()) {
                await(restarted, failure);
            }
            throw failure;
        } finally {
            losses.end();
            kill.withdraw();
        }
        Gateway killed = kill.killed();
        if (killed == null) {
            return false;
        }
        await(restarted, null);
        if (isStopped && areRecordsCompared) {
            application.startAgain(killed.instance());
        }
        return true;
    }

    /** Runs a task beside the test. */
    static void inThread(Runnable task) {
        Thread thread = new Thread(task, "fault of the application");
        thread.setDaemon(true);
        thread.start();
    }

    private void restart(TestedApplication application, Gateway killed, LossWatch losses) {
        try {
            application.restart(killed);
            restarted.complete(null);
        } catch (RuntimeException | Error e) {
            restarted.completeExceptionally(e);
            return;
        }
        if (areRecordsCompared && !expected.usesServices()) {
            losses.watch(log::commitsFor);
        }
    }

    /** @param failure the failure of the test that followed; null if it has not failed */
    private static void await(CompletableFuture<Void> restarted, @Nullable Throwable failure) throws Exception {
        try {
            Wait.get(restarted, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            AssertionError notStarted =
                    new AssertionError("the application did not start again: " + e.getCause(), e.getCause());
            if (failure != null) {
                notStarted.addSuppressed(failure);
            }
            throw notStarted;
        }
    }
}
