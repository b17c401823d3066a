/**
 * Internal: the places where test runners and libraries call the drop-in. The first of them installs the patches. The user
 * has only some of these libraries, so a class here links to one of them at most. Thread-safe.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.dropin.internal.hooks;

import org.jspecify.annotations.NullMarked;
