package io.tidemark.chaos.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;

/**
 * The name of a table, a view, a sequence or a routine. Its case does not count.
 *
 * @param owner its schema; empty if it may be in any, because a session can have its own search path
 */
record ObjectName(String owner, String name) {
    /** PostgreSQL cuts a name to 63 bytes, and a character has at most four. */
    private static final int BYTES_OF_A_CUT_NAME = 60;

    boolean mayBe(ObjectName other) {
        return mayBe(name, other.name) && (owner.isEmpty() || other.owner.isEmpty() || mayBe(owner, other.owner));
    }

    private static boolean mayBe(String one, String other) {
        String shorter = one.length() < other.length() ? one : other;
        return one.regionMatches(true, 0, other, 0, shorter.length())
                && (one.length() == other.length() || shorter.getBytes(UTF_8).length >= BYTES_OF_A_CUT_NAME);
    }

    @Override
    public String toString() {
        return ((owner.isEmpty() ? "" : owner + ".") + name).toLowerCase(Locale.ROOT);
    }
}
