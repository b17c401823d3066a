/** Tests released libraries that promise exactly-once or at-least-once processing, from their published jars. */
package io.tidemark.gallery.libraries;
