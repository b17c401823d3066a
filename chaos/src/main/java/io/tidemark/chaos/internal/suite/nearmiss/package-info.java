/**
 * Internal: finds what went well only by luck while a test ran, and confirms it by causing the loss in a second run.
 *
 * <p>Each {@link io.tidemark.chaos.internal.suite.nearmiss.Risk} has one class for both runs. After the first run, it describes the first near miss
 * from the account of clients. In the second run it holds their requests, injects a fault at that point, and reports the
 * loss only if it sees it. Names of topics and clients may differ between the runs, so nothing depends on them.
 *
 * <p>Each of these classes is used by the thread of its observer, and after that has ended by the thread of the test.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.suite.nearmiss;

import org.jspecify.annotations.NullMarked;
