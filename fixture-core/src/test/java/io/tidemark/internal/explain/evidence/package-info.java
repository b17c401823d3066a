/** Tests of the parts of the evidence page. */
@NullMarked
package io.tidemark.internal.explain.evidence;

import org.jspecify.annotations.NullMarked;
