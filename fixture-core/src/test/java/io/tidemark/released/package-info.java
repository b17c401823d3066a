/** Tests that the endpoints of released versions still answer, and that the data which they stored still opens. */
@NullMarked
package io.tidemark.released;

import org.jspecify.annotations.NullMarked;
