/**
 * The configs of nodes, topics and groups, with Kafka's names and defaults:
 * {@link io.tidemark.broker.config.BrokerConfigs}, {@link io.tidemark.broker.config.TopicConfigs} and
 * {@link io.tidemark.broker.config.GroupConfigs}. A {@link io.tidemark.broker.config.ConfigDefinition} has the keys
 * and parses text into typed and checked {@link io.tidemark.broker.config.ConfigValues}.
 *
 * <p>Facts: an invalid value causes an {@link io.tidemark.broker.config.InvalidConfigException}, whose message has the
 * value in brackets and says what is expected. Unknown names are reported; the caller decides whether they cause a
 * warning, as in Kafka, or an error.
 *
 * <p>Pure: no I/O, threads, locks, clock or randomness. Everything here is immutable and safe from any thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.config;

import org.jspecify.annotations.NullMarked;
