/** Internal: gives a test the habits of the run, and finds those with which it fails. Used by the thread of the test. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.suite.habits;

import org.jspecify.annotations.NullMarked;
