package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.time.SystemTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Leaves the stores as the test has left them: when it is closed, or when the JVM exits before that, as after a SIGTERM. The thread
 * that runs the replays creates and closes it.
 */
public final class LastRestore implements AutoCloseable {
    /** The wait for the writes that the servers have already, and that for the end of the application. */
    private static final Duration FOR_APPLICATION = Duration.ofSeconds(2);

    private static final Duration FOR_STORES = Duration.ofSeconds(20);
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final SavedStores stores;
    private final StoreGuard guard;
    private final Consumer<String> console;
    private final Thread replaying = Thread.currentThread();
    private final Thread hook = new Thread(this::atExit, "tidemark-restore-at-exit");
    private volatile boolean isClosing;
    private volatile boolean isExiting;
    private volatile boolean isRestored;
    private volatile boolean hasCrashed;

    /** Fails if the JVM exits already. */
    public LastRestore(SavedStores stores, StoreGuard guard, Consumer<String> console) {
        this.stores = stores;
        this.guard = guard;
        this.console = console;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void atExit() {
        isExiting = true;
        guard.stop("the JVM exits");
        if (stores.names().isEmpty()) {
            return;
        }
        // CI kills a cancelled job after some seconds, so the files come before any wait.
        List<RescueFile> files = guard.rescue();
        console.accept("The JVM exits during a replay. Tidemark restores " + stores.names() + " first");
        files.forEach(file -> console.accept(file.sentence()));
        await(FOR_APPLICATION, () -> isClosing || !guard.hasRunningWrites());
        // The interrupt ends the open replay. That cuts the connections of the application, which frees its locks.
        synchronized (this) {
            if (!isClosing) {
                replaying.interrupt();
            }
        }
        if (!await(FOR_APPLICATION, () -> isClosing)) {
            Thread restoring = new Thread(this::restore, "tidemark-restore");
            restoring.setDaemon(true);
            restoring.start();
        }
        if (await(FOR_STORES, () -> isRestored) && !hasCrashed) {
            // The last undo has written its own file for the rows that it could not bring back.
            files.forEach(RescueFile::delete);
            console.accept("The restore has ended"
                    + (files.isEmpty() ? "" : ", so the files that were written before it are deleted"));
        } else {
            console.accept("The stores are not restored, so they may keep the rows of a replay");
        }
    }

    /** Returns when no replays are open, or when the restore at the exit of the JVM would have given up. */
    public static void awaitEnd(SavedStores stores) {
        await(FOR_APPLICATION.multipliedBy(2).plus(FOR_STORES), () -> !stores.isReplayed());
    }

    private static boolean await(Duration most, BooleanSupplier condition) {
        for (long start = SystemTime.nanos(); !condition.getAsBoolean() && !SystemTime.hasPassed(most, start); ) {
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return condition.getAsBoolean();
    }

    private void restore() {
        // The lock keeps a second caller from saying that all is done before the first has printed its failure.
        synchronized (stores) {
            try {
                stores.finish();
            } catch (CannotRestore e) {
                if (!isExiting) {
                    throw e;
                }
                // No report will follow.
                console.accept(String.valueOf(e.getMessage()));
            } catch (RuntimeException | Error e) {
                hasCrashed = true;
                throw e;
            } finally {
                isRestored = true;
            }
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosing = true;
        }
        try {
            restore();
        } finally {
            removeHook();
        }
    }

    private void removeHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException exiting) {
            // The test must not pass in the moment before the JVM halts, because a failure of the undo was only
            // printed.
            throw new CannotRestore("the JVM exits");
        }
    }
}
