package io.tidemark.beside.bench;

/** A cluster that already runs in another JVM. A test on it takes the time that no fixture can save. */
record RunningContender(String bootstrapServers) implements Contender, Contender.Running {
    @Override
    public Running start(int brokers) {
        return this;
    }

    @Override
    public void kill(int brokerId) {
        throw new UnsupportedOperationException("Broker " + brokerId + " runs in another JVM");
    }

    @Override
    public void close() {}
}
