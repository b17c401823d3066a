package io.tidemark.internal.clients;

/** A producer holds a record from {@code send} until the broker has acknowledged it, or the send has failed. */
public record SendBuffer(String clientId, boolean holdsRecords) {}
