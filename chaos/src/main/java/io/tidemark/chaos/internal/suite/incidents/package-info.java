/**
 * Internal: chooses the incident that a test carries, audits it, and repeats tests for those that are left. Each class names its threads,
 * or is used by that of its test.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.suite.incidents;

import org.jspecify.annotations.NullMarked;
