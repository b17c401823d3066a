package io.tidemark.effects;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A table, in the spelling of its database. */
public record TableId(@Nullable String catalog, @Nullable String schema, String table) {
    /** MySQL has catalogs in place of schemas. */
    public String owner() {
        return Objects.requireNonNullElse(schema, Objects.requireNonNullElse(catalog, ""));
    }
}
