/**
 * Runs tests that were written for other Kafka fixtures on Tidemark. The jar only has to be on the class path;
 * {@link io.tidemark.dropin.DropIn} leads from such a fixture to its cluster. Thread-safe.
 */
@NullMarked
package io.tidemark.dropin;

import org.jspecify.annotations.NullMarked;
