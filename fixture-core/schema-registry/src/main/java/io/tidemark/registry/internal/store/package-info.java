/**
 * Internal: the state of the registry. A change is decided on the current state, appended to a log, and then replayed.
 *
 * <p>One thread at a time changes the state. Readers get an immutable snapshot, and never wait for the log.
 *
 * <h2>The parts of the registry</h2>
 *
 * <p>The registry is a state machine on the topic {@code _schemas}: {@code SchemaStore} decides on a change, appends
 * it, and replays it. Readers use an immutable {@code RegistryState}, so they work while the brokers are down. Its
 * {@code VersionIndex} finds versions by id, GUID and reference, and shares most of its nodes with the previous state. After a
 * write without an answer, the store reads the topic again before it gives out another id. It writes through a node's
 * request router, and so needs no kafka-clients and no login.
 *
 * <ul>
 *   <li>{@code http} maps the REST APIs of Confluent and Apicurio to the same store, on the JDK's server.
 *   <li>{@code format} has a {@code ParsedSchema} for each format. Avro's library compares Avro. The rules for JSON
 *       Schema and Protobuf are our own, on trees of JSON and the model of protobuf-java, because users expect Confluent's
 *       verdicts and its libraries are not on Maven Central. Apicurio's library for Protobuf gives another verdict for
 *       27 of 52 tested changes, and names no reasons that we could map. For JSON Schema, a validator checks our rules
 *       with sample documents; Apicurio's library for it has not been measured.
 *       {@code CompatibilityBesideLibrariesTest} runs both checks and lists each deviation.
 *   <li>The fixture finds the module through {@code SchemaRegistryProvider}, and only if a cluster declares a registry.
 * </ul>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.registry.internal.store;

import org.jspecify.annotations.NullMarked;
