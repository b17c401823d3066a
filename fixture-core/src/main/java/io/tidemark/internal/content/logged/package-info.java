/**
 * Internal: the errors that applications log in the JVM of the test, so that a finding can quote them.
 *
 * <p>{@link io.tidemark.internal.content.logged.LogTap} listens to the logging library that is there, while a cluster runs. It brings no binding, and
 * changes neither what is logged nor how an error is handled. An error that is not logged at WARN or above stays unknown.
 * {@link io.tidemark.internal.content.logged.ErrorBook} keeps the first errors of each test for one cluster, as short texts.
 *
 * <p>An error belongs to a cluster by its thread. A thread inherits the clusters and the test of the thread that has created it, which
 * keeps parallel tests apart. The error of an older thread or of an asynchronous logger goes to the only cluster that is in use.
 * All classes are thread-safe.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.content.logged;

import org.jspecify.annotations.NullMarked;
