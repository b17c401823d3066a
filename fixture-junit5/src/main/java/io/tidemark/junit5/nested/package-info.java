/**
 * Internal: runs one test again in a nested JUnit run, with classes that another class loader defines.
 *
 * <p>The loader can take kafka-clients from another jar, or let Kafka's classes read a clock that the test advances. It
 * also defines the test's own classes again, so the nested run has static fields of its own.
 *
 * <p>A nested run uses the thread of the outer test. The loaders are thread-safe.
 */
@NullMarked
package io.tidemark.junit5.nested;

import org.jspecify.annotations.NullMarked;
