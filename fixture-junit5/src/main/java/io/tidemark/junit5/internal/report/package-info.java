/** Internal: writes the evidence of a failed test beside the reports of the build. Each instance belongs to one test. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.junit5.internal.report;

import org.jspecify.annotations.NullMarked;
