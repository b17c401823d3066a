/**
 * Internal: runs plugins that were written for Apache Kafka in Tidemark's nodes. These are policies for topics and
 * configs, assignors of consumer groups and share groups, remote stores, authorizers and principal builders.
 *
 * <p>The broker has no Kafka jar. These classes translate between its types and Kafka's interfaces, which come from the
 * jars that the plugin needs anyway. They are loaded only if a config names a plugin.
 *
 * <p>Plugins are created by the thread that starts their node, and called on the node's loop. An exception of a plugin fails
 * the request, never the node.
 *
 * <h2>Between the broker and a plugin</h2>
 *
 * <p>A user's policies and assignors implement interfaces from Kafka's jars, which the broker does not have. The
 * controller knows only {@code Policies}, and the group coordinator only {@code Assignors}. If a config names a class,
 * {@code NodePlugins} finds a {@code PluginLoader} with {@code ServiceLoader}. Its implementation is in the fixture's
 * package {@code plugins}, and translates in both directions. {@code PluginContract} runs the same plugins in Tidemark
 * and in Apache Kafka.
 *
 * <p>An authorizer and a principal builder are loaded in the same way. The nodes themselves bypass both, so that a
 * plugin for applications cannot break the cluster.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.nodes.plugins;

import org.jspecify.annotations.NullMarked;
