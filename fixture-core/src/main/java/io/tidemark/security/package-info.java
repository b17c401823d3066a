/**
 * Secures the listeners of a cluster for its clients. {@link io.tidemark.security.Security} lists the ways to log in,
 * and {@link io.tidemark.internal.content.security.ClusterSecurity} has the users and certificates of a running cluster. All types are
 * thread-safe.
 */
@NullMarked
package io.tidemark.security;

import org.jspecify.annotations.NullMarked;
