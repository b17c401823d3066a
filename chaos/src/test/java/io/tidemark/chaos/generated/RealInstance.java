package io.tidemark.chaos.generated;

import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.generated.Application.Guard;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs the worker of a generated application in a thread, with real clients. */
final class RealInstance implements Pipeline {
    private final Application application;
    private final Supplier<RealBackend> clients;
    private final Oracle.Witness witness;
    private final Queue<RuntimeException> errors;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Thread thread;
    private volatile Optional<RuntimeException> error = Optional.empty();

    /** @param errors gets what has ended an instance that was not killed, which no generated application is meant to do */
    RealInstance(
            Application application,
            Supplier<RealBackend> clients,
            Oracle.Witness witness,
            Queue<RuntimeException> errors) {
        this.application = application;
        this.clients = clients;
        this.witness = witness;
        this.errors = errors;
    }

    @Override
    public void start() {
        RealBackend backend = clients.get();
        thread = new Thread(() -> run(backend), "generated-application");
        thread.start();
    }

    private void run(RealBackend backend) {
        try (backend) {
            try {
                work(backend);
            } catch (InterruptedException e) {
                // It was killed.
            } finally {
                // Its clients are closed in any case.
                Thread.interrupted();
            }
        } catch (RuntimeException e) {
            error = Optional.of(e).filter(_ -> ended.getCount() > 0);
        }
    }

    private void work(RealBackend backend) throws InterruptedException {
        if (application.guard() == Guard.KAFKA_TRANSACTION) {
            backend.prepareTransactions();
        }
        Worker worker = new Worker(application, backend, witness);
        long pauseMs = 0;
        while (!ended.await(pauseMs, TimeUnit.MILLISECONDS)) {
            pauseMs = worker.step();
        }
    }

    @Override
    public void stop() {
        ended.countDown();
        join();
        witness.onStop();
        error.ifPresent(errors::add);
    }

    @Override
    public void kill() {
        ended.countDown();
        thread.interrupt();
        join();
    }

    private void join() {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
