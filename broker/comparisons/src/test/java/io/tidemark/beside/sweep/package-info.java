/**
 * Generates requests from Kafka's message specifications and a seed, sends them to Tidemark and to Apache Kafka, and
 * compares the answers. Start with {@code AnswersBesideKafkaIT}.
 */
@NullMarked
package io.tidemark.beside.sweep;

import org.jspecify.annotations.NullMarked;
