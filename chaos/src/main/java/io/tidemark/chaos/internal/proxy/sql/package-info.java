/** Internal: reads the text of SQL statements and JDBC URLs. Thread-safe. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.proxy.sql;

import org.jspecify.annotations.NullMarked;
