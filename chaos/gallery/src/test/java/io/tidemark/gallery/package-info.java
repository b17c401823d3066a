/** Tests the verdicts of {@code ExactlyOnce} on pairs of a correct and a subtly wrong application. */
package io.tidemark.gallery;
