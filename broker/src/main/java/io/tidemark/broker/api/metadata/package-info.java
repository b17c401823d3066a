/**
 * Handlers of the APIs that describe the cluster: ApiVersions, Metadata, DescribeCluster, DescribeTopicPartitions,
 * DescribeConfigs, and the log directories of this broker.
 *
 * <p>Answers are made from this node's metadata image, which may be older than the controller's. Thread rule:
 * everything runs on the node's loop.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api.metadata;

import org.jspecify.annotations.NullMarked;
