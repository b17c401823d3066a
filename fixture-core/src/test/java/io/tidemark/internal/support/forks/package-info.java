/** Tests of what the JVMs of one run share. */
@NullMarked
package io.tidemark.internal.support.forks;

import org.jspecify.annotations.NullMarked;
