/**
 * Internal: runs plugins that were written for Apache Kafka in Tidemark's nodes. These are policies for topics and
 * configs, assignors of consumer groups and share groups, remote stores, authorizers and principal builders.
 *
 * <p>The broker has no Kafka jar. These classes translate between its types and Kafka's interfaces, which come from the
 * jars that the plugin needs anyway. They are loaded only if a config names a plugin.
 *
 * <p>Plugins are created by the thread that starts their node, and called on the node's loop. An exception of a plugin fails
 * the request, never the node.
 */
@NullMarked
package io.tidemark.plugins;

import org.jspecify.annotations.NullMarked;
