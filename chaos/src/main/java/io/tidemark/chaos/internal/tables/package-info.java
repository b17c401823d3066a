/**
 * Internal: reads the tables of an application's database through JDBC. An object is used by one thread at a time.
 *
 * <p>Three readers share {@link SqlProduct}, {@link ObjectName}, {@link TableNames} and {@link BorrowedConnection}. The habit of
 * redelivery has the {@link TableReader}, and verdicts have the {@link TableScanner} with its {@link Catalog}. Both only compare rows,
 * so they take columns and keys from JDBC, cut long values, and read each table in a transaction of its own. The undo of replays in
 * {@code chaos} writes rows back. It needs exact values and definitions from one snapshot, and has its own queries for them.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.tables;

import org.jspecify.annotations.NullMarked;
