/**
 * Internal: the faults for an application. {@link io.tidemark.chaos.judge.inject.Faults} lists them, and
 * the {@link io.tidemark.chaos.judge.inject.Nemesis} injects them. A fault begins on the loop of the gateways, and ends
 * in the thread of the nemesis.
 */
@NullMarked
package io.tidemark.chaos.judge.inject;

import org.jspecify.annotations.NullMarked;
