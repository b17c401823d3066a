package io.tidemark.beside.bench;

import io.tidemark.Cluster;

/** A Tidemark cluster with the default settings. */
final class TidemarkContender implements Contender {
    @Override
    public Running start(int brokers, boolean isCombined) {
        Cluster cluster = Cluster.builder()
                .brokers(brokers)
                .controllers(isCombined ? brokers : 1)
                .combined(isCombined)
                .start();
        return new Running() {
            @Override
            public String bootstrapServers() {
                return cluster.bootstrapServers();
            }

            @Override
            public void close() {
                cluster.close();
            }
        };
    }
}
