/**
 * Internal: connects a real application to a run, and makes its report.
 * {@link io.tidemark.chaos.internal.numbered.VerdictRun} starts the instances behind their gateways and gives them numbered input, whose
 * {@linkplain io.tidemark.chaos.internal.numbered.trials trials} are pure code. The numbered verdict is finished: it gets only fixes of wrong results.
 * Used by the test's thread, unless a class says otherwise.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.numbered;

import org.jspecify.annotations.NullMarked;
