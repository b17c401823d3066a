/** Tests of the faults in the timeline. */
@NullMarked
package io.tidemark.internal.observe.timeline;

import org.jspecify.annotations.NullMarked;
