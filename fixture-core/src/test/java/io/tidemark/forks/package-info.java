/** Tests of what the JVMs of one run share. */
@NullMarked
package io.tidemark.forks;

import org.jspecify.annotations.NullMarked;
