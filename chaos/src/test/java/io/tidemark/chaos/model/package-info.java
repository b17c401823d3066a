/** Runs generated sequences of calls of the fixture's public API, and compares what they do with a simple model. */
@NullMarked
package io.tidemark.chaos.model;

import org.jspecify.annotations.NullMarked;
