package io.tidemark.internal.nodes.backends.apache;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The parts that all nodes of a cluster of Apache Kafka share.
 *
 * @param kafka the jars with which the nodes run
 * @param requests runs requests, which block
 * @param committedMetadata the high watermark of the metadata log that an active controller has reported last
 * @param firstPort the first port for the listeners of a node behind its proxy; 0 for any free ports
 */
record KafkaCluster(KafkaJars kafka, RequestThreads requests, AtomicLong committedMetadata, int firstPort) {
    /** Returns true if the other nodes of the cluster run elsewhere: this one is alone in its container. */
    boolean hasOneNode() {
        return firstPort != 0;
    }
}
