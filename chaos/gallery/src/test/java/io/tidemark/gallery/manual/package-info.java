/** The first example of {@code exactly-once.md}. */
package io.tidemark.gallery.manual;
