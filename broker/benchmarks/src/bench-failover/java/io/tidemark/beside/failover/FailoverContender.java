package io.tidemark.beside.failover;

/** A running cluster of three brokers and a separate controller, whose brokers can be killed. */
interface FailoverContender extends AutoCloseable {
    String bootstrapServers();

    /** Kills a broker as {@code kill -9} does. */
    void kill(int brokerId) throws Exception;

    /** Restarts a killed broker. Its replicas may not be in sync yet on return. */
    void restart(int brokerId) throws Exception;

    /** Returns the output of its processes, to explain a failed start; empty if it has no processes. */
    default String output() {
        return "";
    }

    @Override
    void close() throws Exception;
}
