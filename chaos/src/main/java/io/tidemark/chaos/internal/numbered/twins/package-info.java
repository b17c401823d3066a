/**
 * Internal: concludes from the {@link io.tidemark.chaos.internal.numbered.twins.History} of a run whether faults have changed the effects of an
 * application. Pure, and used by one thread.
 *
 * <p>The input comes in {@link io.tidemark.chaos.internal.numbered.twins.Rounds} of twelve numbers, and inputs at the same position of two
 * rounds are <i>twins</i>: they differ only in their ids. A {@link io.tidemark.chaos.internal.numbered.twins.Model} is what twins have in
 * common in four undisturbed rounds, in each topic, table and kind of request. The {@link io.tidemark.chaos.internal.numbered.twins.Checker}
 * compares each input with its twin and with itself, and the totals of each trial with those of its input.
 *
 * <p>A deviation is a finding unless it has a {@link io.tidemark.chaos.internal.numbered.twins.Doubt}. With a sign that it is harmless, it is then an
 * open question. {@link io.tidemark.chaos.internal.numbered.twins.Accounting} asks about each write that was not compared.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.numbered.twins;

import org.jspecify.annotations.NullMarked;
