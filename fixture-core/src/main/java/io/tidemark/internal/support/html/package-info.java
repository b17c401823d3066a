/**
 * Internal: the HTML elements and the style sheet that the evidence page and the live page share.
 *
 * <p>A parameter whose name ends in {@code Html} is markup. All others are text, and are escaped. Colours are variables of
 * the style sheet, which has a light and a dark value for each. A table is built by one thread; the rest has no state.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.support.html;

import org.jspecify.annotations.NullMarked;
