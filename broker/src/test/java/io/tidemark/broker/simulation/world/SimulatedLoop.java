package io.tidemark.broker.simulation.world;

import io.tidemark.broker.time.Loop;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * The event loop of one incarnation. Each task is an event of the world and takes a little virtual time, or more if the
 * disk is slow. A paused loop keeps its tasks for later; a halted one drops them.
 */
public final class SimulatedLoop implements Loop {
    /** The name of the events that run the tasks of a node's loop. */
    public static final String TASK = "task";

    private static final long TASK_US = 4;

    private final World world;
    private final SimulatedMachine machine;
    private final Consumer<Throwable> onFault;
    private final ArrayDeque<Runnable> ready = new ArrayDeque<>();
    private final Map<String, ArrayDeque<Runnable>> lanes = new TreeMap<>();
    private boolean isScheduled;
    private boolean isRunning;
    private boolean isPaused;
    private boolean isHalted;

    SimulatedLoop(World world, SimulatedMachine machine, Consumer<Throwable> onFault) {
        this.world = world;
        this.machine = machine;
        this.onFault = onFault;
    }

    @Override
    public void execute(Runnable task) {
        if (!isHalted) {
            ready.add(task);
            wake();
        }
    }

    private void wake() {
        if (!isScheduled && !isRunning && !isPaused && !isHalted && !ready.isEmpty()) {
            isScheduled = true;
            world.after(machine.takeStallUs() + TASK_US, machine.id(), TASK, this::runNext);
        }
    }

    private void runNext() {
        isScheduled = false;
        if (isPaused || isHalted || ready.isEmpty()) {
            return;
        }
        isRunning = true;
        try {
            ready.remove().run();
        } catch (InvariantViolation e) {
            throw e;
        } catch (Throwable e) {
            isHalted = true;
            world.beforeHalt(machine.id());
            onFault.accept(e);
        } finally {
            isRunning = false;
        }
        wake();
    }

    @Override
    public boolean inLoop() {
        return true;
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        DueTask due = new DueTask(task);
        due.event = world.after(
                machine.clock().delayUs(Math.max(0, delayMs)), machine.id(), "timer", () -> execute(due::run));
        return due;
    }

    /** A scheduled task. It can still be cancelled after it is due, as long as the loop has not run it. */
    private static final class DueTask implements Timer {
        private final Runnable task;
        private World.Event event;
        private boolean isCancelled;

        private DueTask(Runnable task) {
            this.task = task;
        }

        private void run() {
            if (!isCancelled) {
                task.run();
            }
        }

        @Override
        public void cancel() {
            isCancelled = true;
            event.cancel();
        }
    }

    @Override
    public <T> void runOffLoop(String lane, Callable<T> work, Completion<T> done) {
        ArrayDeque<Runnable> queue = lanes.computeIfAbsent(lane, name -> new ArrayDeque<>());
        queue.add(() -> {
            T result = null;
            Throwable failure = null;
            try {
                result = work.call();
            } catch (Exception e) {
                failure = e;
            }
            T outcome = result;
            Throwable thrown = failure;
            execute(() -> done.complete(outcome, thrown));
        });
        if (queue.size() == 1) {
            runLane(queue);
        }
    }

    private void runLane(ArrayDeque<Runnable> queue) {
        long latencyUs = world.between(20, 400) + machine.diskFaults().forceUs();
        world.after(latencyUs, machine.id(), "beside", () -> {
            if (isHalted) {
                return;
            }
            if (isPaused) {
                runLane(queue);
                return;
            }
            queue.peek().run();
            queue.remove();
            if (!queue.isEmpty()) {
                runLane(queue);
            }
        });
    }

    void pause() {
        isPaused = true;
    }

    void resume() {
        isPaused = false;
        wake();
    }

    void halt() {
        isHalted = true;
        ready.clear();
    }

    boolean isHalted() {
        return isHalted;
    }
}
