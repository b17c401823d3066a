/**
 * Internal: finds the statements in the bytes that a client sends to a database. A reader belongs to one connection, and
 * is used by one thread at a time.
 */
@NullMarked
package io.tidemark.chaos.gateway.sql;

import org.jspecify.annotations.NullMarked;
