/**
 * Tests of the live page without a browser.
 */
@NullMarked
package io.tidemark.page;

import org.jspecify.annotations.NullMarked;
