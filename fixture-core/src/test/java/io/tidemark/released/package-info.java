/** Tests that the data which releases have stored still opens. */
@NullMarked
package io.tidemark.released;

import org.jspecify.annotations.NullMarked;
