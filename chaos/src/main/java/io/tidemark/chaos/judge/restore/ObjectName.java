package io.tidemark.chaos.judge.restore;

import java.util.Locale;

/**
 * The name of a table, a view, a sequence or a routine. Its case does not count.
 *
 * @param owner its schema; empty if it may be in any, because a session can have its own search path
 */
record ObjectName(String owner, String name) {
    boolean mayBe(ObjectName other) {
        return name.equalsIgnoreCase(other.name)
                && (owner.isEmpty() || other.owner.isEmpty() || owner.equalsIgnoreCase(other.owner));
    }

    @Override
    public String toString() {
        return ((owner.isEmpty() ? "" : owner + ".") + name).toLowerCase(Locale.ROOT);
    }
}
