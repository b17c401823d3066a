/**
 * Internal: concludes from the account of clients, the logs and the timeline why records are missing, come twice, or are late.
 *
 * <p>It works in two steps. {@code CauseSearch} runs while the evidence is collected, because only the cluster has the account. Its causes
 * become warnings among the events. {@code Findings} is a function of the collected evidence: it orders these causes, and adds what the
 * partitions, the groups and the faults show. {@code MissingOutput} has to infer which topic is the output of a group, so it states only
 * which keys that topic lacks.
 *
 * <p>Each class named {@code ...Causes} is a function of {@code Facts} and of the
 * {@code Failure}. A sentence states what was seen,
 * and then the usual cure. Where a broker cannot tell several mistakes apart, it names them all. Used by one thread.
 *
 * <p>An assertion of Tidemark leaves what it has found and the {@link io.tidemark.internal.explain.causes.Moment} in
 * {@link io.tidemark.internal.explain.causes.FailedAssertions}. For any other failure, the symptom is read from its text, and the moment is the end
 * of the test method.
 *
 * <p>A wrong finding is worse than none, so each must pass three tests. It must be linked to the failed assertion, which
 * {@code Links} decides. It must be able to cause the kind of failure that the test has,
 * which is its {@link io.tidemark.internal.explain.causes.Symptom}. And if healthy applications show it too, as they do with idle listeners and
 * transaction markers, the failure must refer to it, by a name, a value or a count. The topics and clients with which Streams,
 * Connect and MirrorMaker keep their own state are left out.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.explain.causes;

import org.jspecify.annotations.NullMarked;
