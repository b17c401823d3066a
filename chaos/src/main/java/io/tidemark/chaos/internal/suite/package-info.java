/**
 * Internal: puts the unchanged tests of a suite through habits, incidents and near misses. A test runner calls {@code MethodChecks}.
 *
 * <p>No repetition changes the result of a test that has failed. The objects belong to one test and are used by its thread, except
 * {@code IncidentRun} and the report, which all tests of a run share.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.suite;

import org.jspecify.annotations.NullMarked;
