package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import org.junit.jupiter.api.Test;

class TransactionalProcessorTest extends PlainVerdict {
    @Test
    void verdict(Cluster cluster) throws Exception {
        judge(copying(cluster, Supervised::new));
    }

    /** Lets the verdict restart an instance whose liveness check fails. */
    static final class Supervised implements Pipeline {
        private final Instance instance;
        private volatile TransactionalProcessor processor;

        Supervised(Instance instance) {
            this.instance = instance;
        }

        @Override
        public void start() {
            processor = new TransactionalProcessor(instance.bootstrapServers(), instance.number());
        }

        @Override
        public void stop() {
            processor.close();
        }

        @Override
        public void kill() {
            stop();
        }

        @Override
        public boolean hasEnded() {
            return processor != null && processor.hasFailed();
        }
    }
}
