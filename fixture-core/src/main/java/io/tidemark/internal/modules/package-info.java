/** Internal: the interfaces through which the fixture and Tidemark's other modules reach each other. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.modules;

import org.jspecify.annotations.NullMarked;
