/**
 * Internal: runs one test again in a nested JUnit run, with classes that another class loader defines.
 *
 * <p>The loader can take kafka-clients from another jar, or let Kafka's classes read a clock that the test advances. It
 * also defines the test's own classes again, so the nested run has static fields of its own.
 *
 * <p>A nested run uses the thread of the outer test. The loaders are thread-safe.
 *
 * <h2>Uses of nested runs</h2>
 *
 * <p><b>Other versions of kafka-clients:</b> a class path has only one version of kafka-clients, so a matrix invocation
 * with another one is a nested JUnit run, in the thread of the outer run.
 *
 * <ul>
 *   <li>Its {@code ClientsLoader} takes the classes of kafka-clients from the other jar, and defines all classes again
 *       that may link to them. It shares classes that must exist only once (JUnit, logging, codecs) or are faster when
 *       already compiled (the broker).
 *   <li>Within the nested run, the invocation is an ordinary one. In the outer run, its methods are skipped.
 *   <li>A test run has one such loader for each version, and closes it at its end.
 * </ul>
 *
 * <p><b>The clock of clients:</b> a test with {@code @ClientClock} is such a nested run too. Its loader redirects the
 * calls with which Kafka's classes read the time and wait ({@code ClockRewriter}) to {@code ClientTime}. This class has
 * static state, which belongs to that loader. An agent or a changed jar would affect all tests of the JVM.
 *
 * <p><b>Habits and near misses</b> ({@code TestChecks}) wrap the test method, and may repeat the test in nested runs
 * after it. Both are built from rules for requests, so the broker has no code for them. A {@code RequestObserver} gets
 * a copy of each request and answer, and can hold it while it changes the cluster. That puts a fault at an exact point
 * between two requests.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.junit5.internal.nested;

import org.jspecify.annotations.NullMarked;
