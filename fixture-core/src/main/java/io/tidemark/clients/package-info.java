/**
 * Producers, consumers and admin clients for a cluster under test. Only this package and {@code
 * io.tidemark.internal.clients.injection} need kafka-clients on the class path, version 2.8 or newer. No other class refers to
 * its types, so a cluster runs without it.
 *
 * <p>Every client is closed with its {@link io.tidemark.clients.Clients}, and that with its cluster. Closing takes a
 * limited time even if no broker runs. {@code Clients} is thread-safe; consumers are not.
 */
@NullMarked
package io.tidemark.clients;

import org.jspecify.annotations.NullMarked;
