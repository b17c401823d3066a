package io.tidemark.chaos.internal.suite.effects;

import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.settings.Habit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What one test has shown of its application on one cluster. Only this package adds to it. The sentences quote the user. */
public record Judgement(Map<String, Finding> findings, Set<Habit> met) {
    /** What a finding means. The first two are harms, and fail the test. */
    public enum Kind {
        /** A repeated delivery has written a record that contradicts the first. */
        DIFFERENT_ANSWER,
        /** A row was changed again, or a write was lost. */
        DAMAGE,
        /** A record was written again, which at-least-once allows. */
        DUPLICATE,
        RISK,
        /** A setting that would be a risk, in a producer that belongs to the test. */
        OF_TEST,
        /** Something could not be checked. */
        GAP
    }

    /**
     * What is known beside the sentence.
     *
     * @param subject the listener or producer that it is about, from {@link Subjects}; empty if there is none
     * @param cure what usually helps; empty if there is nothing to do
     */
    public record Finding(Kind kind, String subject, String cure) {}

    void add(String sentence, Finding finding) {
        findings.put(sentence, finding);
    }

    void gap(String sentence) {
        add(sentence, new Finding(Kind.GAP, "", ""));
    }

    public List<String> of(Kind... kinds) {
        return findings.entrySet().stream()
                .filter(finding -> List.of(kinds).contains(finding.getValue().kind()))
                .map(Map.Entry::getKey)
                .toList();
    }

    public List<String> harms() {
        return Stream.concat(of(Kind.DIFFERENT_ANSWER).stream(), of(Kind.DAMAGE).stream())
                .toList();
    }
}
