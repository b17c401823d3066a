/** Selects cases of Apache Kafka's suites, runs them in worker JVMs, and compares their outcomes with the list. */
package io.tidemark.conformance;
