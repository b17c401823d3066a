/**
 * Internal: collects the evidence of a cluster, and shows it as text and as an HTML page. {@code EvidenceCollector} reads the cluster, and
 * {@code EvidenceText} and {@code EvidencePage} show what it has read, with the findings of the package {@code causes}. Any thread may use it.
 *
 * <p>When a test has failed, the timeline of its cluster is read from the cluster's own files. The metadata log has
 * every election and ISR change with its time, {@code __consumer_offsets} every generation, and
 * {@code __transaction_state} every transaction.
 *
 * <p>What is in no file is kept in bounded memory, and an idle cluster causes no work for it:
 *
 * <ul>
 *   <li>{@code FaultLog} has what the test did to the cluster, and when and where faults were triggered: the first
 *       three times of each fault, and of the rest the number and the last.
 *   <li>{@code ClusterJournal} has the offsets of each replica over time, the client connections, what clients were
 *       refused, and what each node logged. The nodes report this as events when it happens. Long histories have a
 *       lower resolution. A log line is assigned to its node by the thread that writes it.
 * </ul>
 *
 * <p>Logs are read as streams ({@code RecordScan}). {@code KeptEvents} and {@code EvidenceCollector} bound the events
 * and records, and turn what is cut or unreadable into warnings, so that the evidence never hides the failure.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.explain.evidence;

import org.jspecify.annotations.NullMarked;
