/** Runs the nodes that Apache Kafka's test kit asks for on a backend of the fixture. The kit calls from several threads. */
package io.tidemark.conformance.cluster;
