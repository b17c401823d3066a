/** Internal: writes the evidence of a failed test beside the reports of the build, for any test runner. Each instance belongs to one test. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.explain.failure;

import org.jspecify.annotations.NullMarked;
