/**
 * Measures how long a partition cannot be written to after its leader is killed, with Tidemark and with Apache Kafka.
 * Both use the same client, session timeouts and topic, and run only while they are measured.
 */
@NullMarked
package io.tidemark.beside.failover;

import org.jspecify.annotations.NullMarked;
