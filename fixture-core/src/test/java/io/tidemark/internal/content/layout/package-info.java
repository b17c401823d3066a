/** Tests of the ids and addresses that configs ask for. */
@NullMarked
package io.tidemark.internal.content.layout;

import org.jspecify.annotations.NullMarked;
