/**
 * Errors of the fixture. {@link io.tidemark.errors.ClusterException} is thrown if a cluster does not do what a test
 * demands of it, and {@link io.tidemark.internal.support.failures.Closing} collects the errors of several resources.
 */
@NullMarked
package io.tidemark.errors;

import org.jspecify.annotations.NullMarked;
