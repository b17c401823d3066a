/**
 * Internal: checks that may repeat a test after it has ended. No repetition changes the result of a test that has failed.
 * One finds the habit of the cluster with which a test fails,
 * one confirms the near misses of a test that has passed, and one lets a test carry an incident.
 *
 * <p>A repetition is a nested run with new clusters. It gets its task as configuration parameters, and is never repeated
 * itself.
 *
 * <p>The objects belong to one test and are used by its thread, except {@code IncidentRun}, which all tests of a run share.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.junit5.internal.repeat;

import org.jspecify.annotations.NullMarked;
