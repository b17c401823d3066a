/** Spring Boot applications that read the topic {@code orders}. The property {@code billing.mistake} makes each one wrong. */
package io.tidemark.gallery.spring;
