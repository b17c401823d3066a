/**
 * Internal: the parts of the fixture that users do not see. Any release may change them.
 *
 * <p>Each package belongs to one of these groups, and a group uses only those before it. {@code FixtureCoreRulesTest} checks both.
 *
 * <ol>
 *   <li>{@code support}: waiting, names, HTML, HTTP and other plumbing
 *   <li>{@code content}: the files, layout, certificates and secrets of a cluster; tables and logged errors of applications
 *   <li>{@code clients}: parts of the Kafka clients that the fixture creates
 *   <li>{@code nodes}: runs nodes, injects faults into them, and keeps what they report
 *   <li>{@code observe}: snapshots, the timeline, metrics, recordings, and whether a cluster is quiet
 *   <li>{@code lifecycle}: starts, changes, heals, resets and stops a cluster
 *   <li>{@code explain}: finds the causes of a failure, and shows them
 *   <li>{@code audit}: what became of the writes and the consumers, and whose they are
 *   <li>{@code modules}: what the fixture and Tidemark's other modules need of each other
 * </ol>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal;

import org.jspecify.annotations.NullMarked;
