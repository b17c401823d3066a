/**
 * Clusters for tests of JUnit 4: {@link io.tidemark.junit4.ClusterRule}. The user brings JUnit 4.12 or later; nothing else in
 * this module needs it. A rule is thread-safe.
 */
@NullMarked
package io.tidemark.junit4;

import org.jspecify.annotations.NullMarked;
