package io.tidemark.internal.audit;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One thing that an {@link Audit} has found for one client.
 *
 * @param count the number of records; 1 for a client that has not come back
 * @param sentence what has happened, with the first record as its example
 * @param cure what to do
 */
public record AuditFinding(Type type, Target target, int count, String sentence, String cure) {
    /** What has happened, the worst first. */
    public enum Type {
        /** An acknowledged record is not in the log. */
        LOST,
        /** A write was given up, and its input was committed. */
        DROPPED,
        /** The records of one key have changed their order. */
        REORDERED,
        /** A consumer that is still open has not come back. */
        STUCK,
        /** A write was given up, and the application may have dealt with that. */
        GAVE_UP,
        /** A record was written or delivered again, which at-least-once allows. */
        REPEATED;

        public boolean isHarm() {
            return compareTo(GAVE_UP) < 0;
        }
    }

    /** Returns one finding for each type and client, with the sentence of the first and the sum of the records. */
    static List<AuditFinding> joined(List<AuditFinding> all) {
        Map<List<Object>, AuditFinding> joined = new LinkedHashMap<>();
        all.stream()
                .sorted(Comparator.comparing(AuditFinding::type))
                .forEachOrdered(finding -> joined.merge(
                        List.of(finding.type, finding.target),
                        finding,
                        (first, next) -> new AuditFinding(
                                first.type, first.target, first.count + next.count, first.sentence, first.cure)));
        return List.copyOf(joined.values());
    }

    /** Returns the sentence, and how many records it stands for. */
    public String description() {
        return sentence + (count > 1 && type != Type.STUCK ? " That happened to " + count + " records." : "");
    }
}
