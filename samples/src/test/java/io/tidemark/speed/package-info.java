/**
 * The benchmark of the manual's features. It calls each as a user does, at three sizes, beside a plain client that does the same job.
 * {@link io.tidemark.speed.FeatureBenchmark} runs it.
 */
@NullMarked
package io.tidemark.speed;

import org.jspecify.annotations.NullMarked;
