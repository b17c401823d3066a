/**
 * Internal: changes methods of other libraries. A {@link io.tidemark.dropin.internal.patch.Patch} changes only the bodies of methods,
 * so that it also applies to a class that is already loaded. Patches are immutable.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.dropin.internal.patch;

import org.jspecify.annotations.NullMarked;
