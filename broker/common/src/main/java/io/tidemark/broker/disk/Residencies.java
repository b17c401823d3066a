package io.tidemark.broker.disk;

import io.tidemark.broker.types.PageResidency;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Marks the residencies of files, by their names, as measured or modelled. The mark is the comparator of the map, which copies
 * keep: the released records and interfaces that carry such a map can get no further component.
 */
public final class Residencies {

    private enum Modelled implements Comparator<String> {
        BY_NAME;

        @Override
        public int compare(String first, String second) {
            return first.compareTo(second);
        }
    }

    private Residencies() {}

    public static SortedMap<String, PageResidency> of(boolean isMeasured, Map<String, PageResidency> files) {
        SortedMap<String, PageResidency> marked = isMeasured ? new TreeMap<>() : new TreeMap<>(Modelled.BY_NAME);
        marked.putAll(files);
        return marked;
    }

    public static boolean areMeasured(SortedMap<String, PageResidency> files) {
        return !(files.comparator() instanceof Modelled);
    }
}
