/** Internal: what the extension knows of frameworks whose Tidemark module is not on the class path. Stateless. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.junit5.internal.frameworks;

import org.jspecify.annotations.NullMarked;
