/** Internal: reads the text of SQL statements and JDBC URLs. Thread-safe. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.gateway.sql;

import org.jspecify.annotations.NullMarked;
