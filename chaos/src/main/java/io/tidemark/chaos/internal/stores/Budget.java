package io.tidemark.chaos.internal.stores;

/** Counts the rows of one state of all stores, and refuses more than fit into a small heap. */
public final class Budget {
    /** What the JVM needs for a row beside its text. */
    private static final int BYTES_OF_A_ROW = 48;

    private long rows;
    private long bytes;

    /** Returns a copy for an attempt that may fail. */
    Budget rest() {
        Budget copy = new Budget();
        copy.rows = rows;
        copy.bytes = bytes;
        return copy;
    }

    void spend(String where, long moreRows, long characters) {
        requireRoom(where, moreRows, characters);
        rows += moreRows;
        bytes += characters + moreRows * BYTES_OF_A_ROW;
    }

    void requireRoom(String where, long moreRows, long characters) {
        boolean hasTooMany = rows + moreRows > SavedStores.MOST_ROWS;
        if (hasTooMany || bytes + characters + moreRows * BYTES_OF_A_ROW > SavedStores.MOST_BYTES) {
            throw new CannotRestore("With " + where + ", the stores have more than "
                    + (hasTooMany ? SavedStores.MOST_ROWS + " rows" : (SavedStores.MOST_BYTES >> 20) + " MB")
                    + ", which is the most that can be saved. Run the test with less data");
        }
    }
}
