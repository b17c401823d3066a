package io.tidemark.broker.replication;

import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.metrics.ReplicaMetrics;
import io.tidemark.broker.partition.ReplicaBrokers;

/**
 * The objects that all replicas of a broker share.
 *
 * @param brokerId this broker
 * @param doors the broker's clock, loop and disk
 * @param brokers the brokers in the newest metadata
 * @param events receives the events of all replicas
 * @param metrics counts the traffic and the changes of ISRs
 */
record ReplicaContext(
        int brokerId, NodeDoors doors, ReplicaBrokers brokers, PartitionEvents events, ReplicaMetrics metrics) {}
