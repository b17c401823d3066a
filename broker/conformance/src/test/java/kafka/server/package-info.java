/**
 * Replaces the two classes through which Apache Kafka's test kit starts every node, by being first on the class path. Only
 * the signatures are Kafka's.
 */
package kafka.server;
