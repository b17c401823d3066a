package io.tidemark.chaos.internal.suite.report;

import io.tidemark.chaos.internal.suite.effects.Judgement;
import io.tidemark.chaos.internal.suite.effects.Judgement.Kind;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.text.RecordText;
import java.util.function.BiConsumer;

/**
 * One thing that one test has shown. The report joins those with the same subject to one finding.
 *
 * @param subject the listener, producer or habit that it is about; empty if there is none
 * @param cure what to do; empty if there is nothing
 * @param evidence the URI of a page about the cluster; empty if there is none
 * @param command the options with which a user sees it again; empty if there are none
 */
public record Observation(
        Section section, String sentence, Kind kind, String subject, String cure, String evidence, String command) {
    /** The keys of the entries that may follow that of the sentence. */
    private static final String KIND = "tidemark.kind";

    private static final String SUBJECT = "tidemark.subject";
    private static final String CURE = "tidemark.cure";
    private static final String EVIDENCE = "tidemark.evidence";
    private static final String COMMAND = "tidemark.command";

    public static Observation of(Section section, String sentence) {
        return new Observation(section, sentence, section == Section.HARM ? Kind.DAMAGE : Kind.GAP, "", "", "", "");
    }

    static Observation of(String sentence, Judgement.Finding finding) {
        Section section = switch (finding.kind()) {
            case DIFFERENT_ANSWER, DAMAGE -> Section.HARM;
            case DUPLICATE -> Section.REPEAT;
            case RISK -> Section.RISK;
            case OF_TEST -> Section.OF_TEST;
            case GAP -> Section.GAP;
        };
        return new Observation(section, sentence, finding.kind(), finding.subject(), finding.cure(), "", "");
    }

    public Observation about(String subject) {
        return with(SUBJECT, subject);
    }

    public Observation withCure(String cure) {
        return with(CURE, cure);
    }

    public Observation withEvidence(String uri) {
        return with(EVIDENCE, uri);
    }

    public Observation withCommand(String options) {
        return with(COMMAND, options);
    }

    /** Returns this observation with one more entry, or unchanged for an entry that is no part of it. */
    Observation with(String key, String text) {
        return new Observation(
                section,
                sentence,
                key.equals(KIND) ? Kind.valueOf(text) : kind,
                key.equals(SUBJECT) ? text : subject,
                key.equals(CURE) ? text : cure,
                key.equals(EVIDENCE) ? text : evidence,
                key.equals(COMMAND) ? text : command);
    }

    /** Passes it on as report entries, from which {@link TestFindings} builds it again. */
    public void publish(BiConsumer<String, String> entries) {
        entries.accept(section.key(), RecordText.legible(Secrets.KNOWN.hide(sentence)));
        // JUnit refuses an empty value.
        BiConsumer<String, String> unlessEmpty = (key, text) -> {
            if (!text.isBlank()) {
                entries.accept(key, Secrets.KNOWN.hideValues(text));
            }
        };
        unlessEmpty.accept(KIND, section == Section.HARM ? kind.name() : "");
        unlessEmpty.accept(SUBJECT, subject);
        unlessEmpty.accept(CURE, cure);
        unlessEmpty.accept(EVIDENCE, evidence);
        unlessEmpty.accept(COMMAND, command);
    }

    /** Returns all that the message of a failure says of it. */
    public String inOneLine() {
        return Secrets.KNOWN
                .hide((subject.isEmpty() ? "" : subject + ": ") + sentence + " " + cure
                        + (command.isEmpty() ? "" : " Repeat it: " + command))
                .strip();
    }
}
