/** Internal: reads and changes the class files of applications and libraries, without loading a class. It has no state. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.junit5.internal.bytecode;

import org.jspecify.annotations.NullMarked;
