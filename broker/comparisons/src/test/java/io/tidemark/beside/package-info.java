/**
 * Tests that compare Tidemark with Apache Kafka: each serves the other's files, Kafka's tools work on Tidemark's
 * clusters, and both answer the same requests alike.
 */
@NullMarked
package io.tidemark.beside;

import org.jspecify.annotations.NullMarked;
