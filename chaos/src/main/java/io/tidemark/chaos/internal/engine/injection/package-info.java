/**
 * Internal: the faults for an application. {@link io.tidemark.chaos.internal.engine.injection.StepFaults} lists them, and
 * the {@link io.tidemark.chaos.internal.engine.injection.FaultInjector} injects them. A fault begins on the loop of the gateways, and ends
 * in the thread of the injector.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.engine.injection;

import org.jspecify.annotations.NullMarked;
