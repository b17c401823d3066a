/**
 * Internal: the extensions of Jupiter behind the annotations. Thread-safe.
 *
 * <p>Each JUnit class and each test has a {@code TestScope} in JUnit's store. It contains their clusters, their
 * clients, and what providers share in it, such as {@code Chaos}. At its end, the clients are closed first, then its
 * clusters. After that, {@code Chaos} heals clusters that continue to run.
 *
 * <ul>
 *   <li>Other modules offer parameters through {@code ParameterProvider}, so that a test loads only the classes of
 *       those that it uses.
 *   <li>{@code Declarations} finds all clusters that a class, a field, a method or a parameter declares. Several
 *       extensions on one test share its scope, and the first of them resolves the parameters for all.
 *   <li>{@code TestRunState} contains the state of the whole run: clusters that tests reuse, which cluster uses which
 *       system property, and class loaders for other versions of kafka-clients.
 * </ul>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.junit5.internal.extension;

import org.jspecify.annotations.NullMarked;
