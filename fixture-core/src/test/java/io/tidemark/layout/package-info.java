/** Tests of the ids and addresses that configs ask for. */
@NullMarked
package io.tidemark.layout;

import org.jspecify.annotations.NullMarked;
