/** Applications with plain clients and with Kafka Streams. They read the topic {@code orders}, and know nothing of Tidemark. */
package io.tidemark.gallery.plain;
