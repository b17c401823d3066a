/**
 * Internal: saves the state of an application's stores, says what has changed, and undoes it. {@link SavedStores} and
 * {@link StoreGuard} are thread-safe; all else is used under the lock of its store, unless it says otherwise.
 *
 * <p>The proxy shows each request to the {@link StoreGuard} before the server gets it. For a database, {@link SqlReplays} then follows
 * four rules, and {@link RedisReplays} does the same key by key:
 *
 * <ol>
 *   <li><b>Only what the application reaches is written.</b> The test's own run passes no proxy, so its reach is not known in advance.
 *       {@link SqlLinks} follows each new statement through views, routines, triggers and foreign keys, and those tables are undone while
 *       it waits. If an open transaction may have an older snapshot or holds a lock, the replay is repeated ({@link Preparation}).
 *   <li><b>The way back is proven first.</b> {@link WayBack} refuses a write to what is not saved, and rehearses the undo and its reverse.
 *   <li><b>No value tells who has written a row.</b> A change is somebody else's ({@link OtherWrites}) if it is outside the reach, or
 *       happens while the server has no write of the application ({@link OtherSessions}). It may be if it exceeds the {@link RowCounts}.
 *       A change for which another session has waited counts as theirs ({@link LockWait}).
 *       A server's list of sessions alone would not do: it does not tell a reader from a writer, and lacks a session that has ended.
 *   <li><b>The test's rows come back, and in doubt nothing else is deleted.</b> {@link LastUndo} puts them back, and a reading after its
 *       commit says what stays. A row that cannot come back, or has to give way, is written to a {@link RescueFile}. In doubt, a sequence
 *       stays ahead ({@link SqlCounters}). {@link LastRestore} does all this also when the JVM exits.
 * </ol>
 *
 * <p><b>How a database is restored.</b> In one transaction with a snapshot, {@link SqlUndo} writes the rows that differ and reads the tables
 * again, until they are equal. So what a trigger or a cascade does on the way is undone too. PostgreSQL's triggers are switched off for a
 * superuser and for the owner of the table; other triggers run, unless they would harm a large object
 * ({@link UnsavedObjects}). A table that cannot be read at a checkpoint is not brought back to it.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.stores;

import org.jspecify.annotations.NullMarked;
