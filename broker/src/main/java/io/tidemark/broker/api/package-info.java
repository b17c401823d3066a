/**
 * Serves the Kafka requests that clients and other nodes send. {@link io.tidemark.broker.api.RequestRouter} decodes
 * each frame and passes it through the {@link io.tidemark.broker.api.RequestGate} to the handler of its API key;
 * {@code XxxHandler} translates between messages and the parts of the broker that decide.
 *
 * <p>An API without a handler is not advertised. Each link has at most one request in progress, so responses keep the
 * order of requests. Thread rule: everything runs on the node's loop.
 *
 * <h2>Rights and quotas</h2>
 *
 * <p>A handler is created at its first request ({@code LazyHandler}), which keeps its classes out of a start. Handlers
 * check no rights and measure no quotas. {@code Node} wraps each of them:
 *
 * <ul>
 *   <li>{@code api.access} has one rule for each API. A rule refuses the whole request, or removes the parts that the
 *       client may not use and adds their errors to the response. An API without a rule stops the start of a node with
 *       an authorizer.
 *   <li>A broker forwards requests that change metadata in an Envelope request with the client's principal (KIP-590).
 *       The controller checks these by the newest ACLs, and also all other requests on its listeners.
 *   <li>With an authorizer, nodes therefore log in to controllers as a super user. Between brokers, they need no rights
 *       if they use a listener without a login that clients do not have. The fixture configures both.
 *   <li>Consumers whose rights are checked, or who have a quota, get no fetch session: each of their requests lists all
 *       topics.
 *   <li>{@code api.quota} records bytes and time, and does not read the next request of a client above its quota until
 *       the delay is over (KIP-219). It also limits new connections (KIP-612), and on controllers the changes of topics
 *       (KIP-599).
 * </ul>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.api;

import org.jspecify.annotations.NullMarked;
