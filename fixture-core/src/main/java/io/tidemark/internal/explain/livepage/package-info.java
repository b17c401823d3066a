/**
 * Internal: the live page of a cluster. {@code PageServer} checks and answers the requests of a browser,
 * {@code LivePage} renders the page, and {@code Controls} has its buttons. Charts and tables are those of the evidence.
 *
 * <p>The page uses the cluster as a test does, and only while a browser asks. Requests run on several threads at a time,
 * so that the page is updated while a button waits for the cluster.
 *
 * <h2>The page and its stories</h2>
 *
 * <p>The live page is a service beside the cluster. {@code ClusterPage} finds it with {@code ServiceLoader}, because it
 * uses {@code Cluster} as a test does. The server renders all HTML, with the charts and tables of the evidence
 * ({@code EvidenceViews}). A small script polls it and replaces what has changed, so nothing runs while no browser
 * asks.
 *
 * <p>A {@code Button} has its label and its action. The page remembers no press: {@code StandingFault} and
 * {@code TransactionControls} read from the cluster what is in force. A press is looked up among the buttons of the current state, which
 * refuses those of an outdated view. A {@code Story} runs on a cluster of its own, and each step waits for the numbers
 * that its text names.
 *
 * <p>{@code Presses} knows the buttons that wait, and interrupts them before a reset. {@code FaultList} numbers the faults for the
 * page and for {@code GET /faults} of {@code tidemark.jar}.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.explain.livepage;

import org.jspecify.annotations.NullMarked;
