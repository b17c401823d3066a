/**
 * Injects producers, consumers and admin clients into parameters and fields of a test.
 * {@link io.tidemark.internal.clients.injection.ClientParameters} is found as a service.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.clients.injection;

import org.jspecify.annotations.NullMarked;
