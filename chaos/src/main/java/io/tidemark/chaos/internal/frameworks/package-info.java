/**
 * Internal: the entry points of {@code tidemark-chaos} for the modules for JUnit, Spring and Kafka Connect.
 *
 * <ul>
 *   <li>A pipeline of a framework asks the {@link io.tidemark.chaos.internal.frameworks.InstanceContext} of its instance, and finds the addresses
 *       in its settings with {@link io.tidemark.chaos.internal.frameworks.ServiceUrls}.
 *   <li>A framework offers the application of a test to replays as a {@link io.tidemark.chaos.internal.frameworks.TestApplication}.
 *       {@link io.tidemark.chaos.internal.frameworks.TestReplays} finds it as a service.
 *   <li>Processes that no verdict starts get their gateways from {@link io.tidemark.chaos.internal.frameworks.ProcessGateways}.
 * </ul>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.chaos.internal.frameworks;

import org.jspecify.annotations.NullMarked;
