package io.tidemark.chaos.internal.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The name of a table, a view, a sequence or a routine. Its case counts for {@code equals}, but not for {@link #mayBe}.
 *
 * @param catalog only in the names that a {@link Catalog} returns, which JDBC gets back as it has listed them
 */
public record ObjectName(@Nullable String catalog, @Nullable String schema, String name) {
    /** PostgreSQL cuts a name to 63 bytes, and a character has at most four. */
    private static final int BYTES_OF_A_CUT_NAME = 60;

    /** @param owner its schema; empty if it may be in any, because a session can have its own search path */
    public ObjectName(String owner, String name) {
        this(null, owner, name);
    }

    /** Returns the name in a row of the catalog that has the schema at this index, and the name after it. */
    public static ObjectName at(List<String> row, int index) {
        return new ObjectName(row.get(index), row.get(index + 1));
    }

    /** MySQL has catalogs in place of schemas. */
    public String owner() {
        return Objects.requireNonNullElse(schema, Objects.requireNonNullElse(catalog, ""));
    }

    public boolean mayBe(ObjectName other) {
        return mayBe(name, other.name)
                && (owner().isEmpty() || other.owner().isEmpty() || mayBe(owner(), other.owner()));
    }

    private static boolean mayBe(String one, String other) {
        String shorter = one.length() < other.length() ? one : other;
        return one.regionMatches(true, 0, other, 0, shorter.length())
                && (one.length() == other.length() || shorter.getBytes(UTF_8).length >= BYTES_OF_A_CUT_NAME);
    }

    @Override
    public String toString() {
        return ((owner().isEmpty() ? "" : owner() + ".") + name).toLowerCase(Locale.ROOT);
    }
}
