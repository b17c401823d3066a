package io.tidemark.junit5.internal.evidence;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Attaches a page to the report of a test. Before JUnit 5.12, using this class causes a {@link LinkageError}. */
final class PageAttachment {
    private PageAttachment() {}

    @SuppressWarnings({"deprecation", "removal"}) // The only overload that JUnit 5.12 to 6 have in common.
    static void publish(ExtensionContext context, Path page) {
        context.publishFile(
                String.valueOf(page.getFileName()),
                org.junit.jupiter.api.extension.MediaType.create("text", "html", StandardCharsets.UTF_8),
                copy -> Files.copy(page, copy, StandardCopyOption.REPLACE_EXISTING));
    }
}
