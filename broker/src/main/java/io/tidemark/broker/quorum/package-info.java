/**
 * The driver of the metadata quorum on one node. It persists what {@code raft} decides, sends its messages, and applies
 * committed records to the controller and to the node's metadata image. It also keeps a broker registered, sends its
 * heartbeats and so keeps it unfenced.
 *
 * <p>Facts: a request is answered only when its records are durable and below the high watermark; a broker has its own
 * copy of {@code __cluster_metadata} and replays only records below the leader's high watermark. Thread rule:
 * everything runs on the node's loop, except writes and forces that may block.
 *
 * <h2>The metadata quorum</h2>
 *
 * <p>{@code RaftNode} is Kafka's Raft as a pure state machine. Its inputs are the time, votes, fetches and what became
 * durable; its outputs are what to send, persist and truncate. Messages that depend on a vote or an epoch wait in its
 * {@code Outbox} until that is durable, so the driver cannot answer too early.
 *
 * <ul>
 *   <li>{@code QuorumReplica} carries out what {@code RaftNode} decides. On controllers, the log and the votes are
 *       forced to disk; on brokers they are not.
 *   <li>{@code QuorumFetcher} fetches from the leader, or finds it. A voter sends the next fetch only when its log is
 *       forced, so its fetch offset acknowledges all records below it.
 *   <li>{@code QuorumController} is the active controller while its node leads, and otherwise a standby with the
 *       committed image. When it stops leading, it answers NOT_CONTROLLER to all waiting requests and drops its
 *       uncommitted records from its image. They are truncated from its log if the new leader does not have them.
 *   <li>Time in which a node's own loop was stalled does not count towards its timeouts, so a stalled machine does not
 *       depose a leader.
 * </ul>
 *
 * <p>{@code RaftSimulationTest} runs 200 quorums through message loss, network partitions, and crashes that lose what
 * was not forced.
 *
 * <p>The voters are in {@code controller.quorum.voters} ({@code kraft.version} 0) or in the log ({@code kraft.version}
 * 1, KIP-853). In the log, the last set of voters applies as soon as it is appended, and until it is truncated. The log
 * and the leader also provide the addresses of voters that are in no configuration. A voter is identified by its
 * directory id, which is therefore forced to disk before its first vote.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.quorum;

import org.jspecify.annotations.NullMarked;
