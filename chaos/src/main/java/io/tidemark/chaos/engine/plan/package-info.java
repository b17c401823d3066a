/** Internal: chooses the trials, each of which is one fault at one step. It needs no cluster. Used by one thread. */
@NullMarked
package io.tidemark.chaos.engine.plan;

import org.jspecify.annotations.NullMarked;
