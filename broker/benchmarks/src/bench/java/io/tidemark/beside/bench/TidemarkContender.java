package io.tidemark.beside.bench;

import io.tidemark.Cluster;

/** A Tidemark cluster with the default settings. */
final class TidemarkContender implements Contender {
    @Override
    public Running start(int brokers) {
        Cluster cluster = Cluster.builder().brokers(brokers).start();
        return new Running() {
            @Override
            public String bootstrapServers() {
                return cluster.bootstrapServers();
            }

            @Override
            public void kill(int brokerId) {
                cluster.broker(brokerId).kill();
            }

            @Override
            public void close() {
                cluster.close();
            }
        };
    }
}
