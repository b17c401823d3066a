/**
 * The logging of a node, to slf4j and to a journal of its own. With many nodes in one JVM, the journal shows which node
 * logged a line.
 *
 * <p>Facts: {@link io.tidemark.broker.journal.NodeLog} is the only logger in the broker. A line goes to slf4j, with the
 * key {@value io.tidemark.broker.journal.NodeJournal#NODE_KEY} in its mapped diagnostic context, and, from the
 * level in {@link io.tidemark.broker.journal.LogLevels} up, to the journal of the node on whose thread it was logged. Lines from other threads go to slf4j only. Thread rule: any
 * thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.journal;

import org.jspecify.annotations.NullMarked;
