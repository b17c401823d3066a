/**
 * Tests of the live page without a browser.
 */
@NullMarked
package io.tidemark.internal.explain.livepage;

import org.jspecify.annotations.NullMarked;
