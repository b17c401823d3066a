/** Answers what the suites ask of the objects inside Apache Kafka's servers, from snapshots of the nodes. Thread-safe. */
package io.tidemark.conformance.internals;
