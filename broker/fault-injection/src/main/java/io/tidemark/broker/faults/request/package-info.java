/**
 * Applies faults to the requests that a node receives. {@link io.tidemark.broker.faults.request.RequestFaultSpec} is
 * the declaration of a fault as plain values: which requests it covers, when it is triggered, and its action. The
 * fixture's package {@code io.tidemark.requests} produces these records, and {@link
 * io.tidemark.broker.faults.request.NodeRequestFaults} executes them.
 *
 * <p>Facts: faults are applied before a request reaches the node's handlers and after it leaves them, so the broker's
 * code does not know of them. Without faults, requests are not parsed a second time. Thread rule: faults are declared,
 * released and healed from any thread; requests pass on the node's loop.
 *
 * <h2>From a rule to a fault</h2>
 *
 * <p>The package {@code io.tidemark.requests} of the fixture turns a rule into plain values ({@code RequestFaultSpec}):
 * which requests, when, and what happens to them. {@code NodeRequestFaults} in the package {@code faults.request}
 * applies them in each node.
 *
 * <ul>
 *   <li>A new kind of fault is a record that implements {@code RequestAction}, and a method of {@code RequestRule}.
 *   <li>A trigger such as {@code once()} counts the requests to all nodes. A node therefore asks the fixture before it
 *       applies such a fault, and the request waits for the answer.
 *   <li>{@code ErrorAnswer} derives an error response to any request from the structure of the two messages. A test
 *       checks with Kafka's own classes that they find the error, for every API and version.
 *   <li>A rule for a topic also matches requests that contain only the topic's id, and fetches in a session that
 *       contains the topic. If the session began before the rule was declared, its content may be unknown to the
 *       fixture. The client then gets FETCH_SESSION_ID_NOT_FOUND and starts a new session.
 *   <li>Every link between nodes ends at the listener of one of them. The same rules, limited to requests from certain
 *       nodes, therefore simulate bad networks between nodes. {@code ReplicationRule} stalls the replication of a topic
 *       or partition: it removes records from the leader's responses to the follower's fetches.
 *       {@code StalledFollowers} hides from the leader those fetches that would bring the follower back into the ISR.
 *   <li>A declared fault counts how often it was triggered. {@code Chaos} fails a test in which a fault that selects
 *       requests was never triggered, unless the test has marked it with {@code maybe()}.
 * </ul>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.faults.request;

import org.jspecify.annotations.NullMarked;
