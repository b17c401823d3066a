/**
 * Internal: the typed result of a run ({@link io.tidemark.chaos.internal.engine.result.Report}), the one function that concludes from it,
 * and its views as text, page and Markdown. It needs no cluster. Used by one thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.report;

import org.jspecify.annotations.NullMarked;
