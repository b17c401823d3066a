package io.tidemark.broker.types;

/**
 * The part of one or more files that is in the page cache.
 *
 * @param residentPages the number of pages in memory
 * @param pages the total number of pages; a partial last page counts as one
 */
@ApiStatus.Stable
public record PageResidency(long residentPages, long pages) {
    public static final PageResidency EMPTY = new PageResidency(0, 0);

    /** Returns the sum of both. */
    public PageResidency plus(PageResidency other) {
        return new PageResidency(residentPages + other.residentPages, pages + other.pages);
    }

    /** Returns whether all pages are in memory; true for an empty file. */
    public boolean isFull() {
        return residentPages == pages;
    }

    /** Returns whether no page is in memory. */
    public boolean isNone() {
        return residentPages == 0;
    }

    /** Returns, for example, {@code 3 of 25 pages}. */
    @Override
    public String toString() {
        return residentPages + " of " + pages + " pages";
    }
}
