package io.tidemark.junit5.internal.extension;

import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A value that JUnit closes together with the store that contains it. JUnit up to 5.12 closes only values that
 * implement its {@code CloseableResource}. JUnit 5.13 and newer closes every {@code AutoCloseable} and deprecates that
 * interface.
 */
@SuppressWarnings("deprecation")
interface StoredResource extends AutoCloseable, ExtensionContext.Store.CloseableResource {
    @Override
    void close();
}
