package io.tidemark.chaos.internal.engine.run;

import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.proxy.Gateway;
import java.util.Optional;

/** An instance of the application, as the test has described it. */
public interface Program {
    void start();

    void stop();

    /** Ends an instance whose connections were cut. */
    void kill();

    boolean isProcess();

    /** Returns true if it has stopped its work for good. */
    boolean hasEnded();

    /** Says that faults may crash it from now on, after which the caller starts it again. */
    void expectCrashes();

    /** Fails if it cannot run at all. */
    void requireRunning();

    /** Returns what a process has printed last; empty for an application in this JVM. */
    String lastOutput();

    /** Returns the first exit of a process with a code other than 0, also if it has been started again since. */
    Optional<Crash> crash();

    /** An error of an instance, and when it has met it. */
    record Crash(String error, long nanos) {}

    /** Creates the program for each start of an instance. */
    @FunctionalInterface
    interface Factory {
        Program behind(Gateway gateway);

        /** Starts a program that it has created. */
        default void start(Program program, Gateway gateway) {
            program.start();
        }

        /** Returns true if an instance has set {@code spring.kafka.producer.transaction-id-prefix}. */
        default boolean asksBootForTransactions() {
            return false;
        }

        /** Adds what only the programs know to the report, when all have stopped. */
        default void report(Coverage coverage) {}
    }
}
