/**
 * Workers of Apache Kafka Connect beside a cluster, each in a process of its own.
 *
 * <p>{@link io.tidemark.connect.Connect} and {@link io.tidemark.connect.KafkaConnect} declare workers, and
 * {@link io.tidemark.connect.ConnectHandle} controls them through their REST API. No class here uses a class of Kafka.
 *
 * <p>Thread rule: handles are thread-safe, and their methods block the caller. Settings and snapshots are immutable.
 */
@NullMarked
package io.tidemark.connect;

import org.jspecify.annotations.NullMarked;
