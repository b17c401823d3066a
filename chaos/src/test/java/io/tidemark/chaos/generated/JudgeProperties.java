package io.tidemark.chaos.generated;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.generated.Application.Extra;
import io.tidemark.chaos.generated.Application.Work;
import java.util.Set;
import java.util.TreeSet;

/** The properties of a verdict, for one design. */
final class JudgeProperties {
    /** A run that stops early cannot list the questions of its later trials. */
    private static final int MOST_RUNS_WITH_LINES = 3;

    private final Design design;
    private final Judge judge;
    private final Tally tally;

    /** Runs the judge on a form, with these differences allowed. */
    interface Judge {
        Judgement verify(Design design, Application form, Set<String> allowed) throws Exception;
    }

    /** The properties. */
    enum Property {
        HARM_NEVER_PASSES,
        /** Without harm there are only equal effects, and harmless differences. */
        NO_HARM_IS_NEVER_BROKEN,
        LINES_LET_THE_CORRECT_FORM_PASS,
        LINES_DO_NOT_LET_HARM_PASS,
        NAMES_ROWS_AND_SPEED_GRANT_NO_PASS,
        /** This one checks the generator and the oracle. */
        CORRECT_FORM_DOES_NO_HARM,
        /** Harm to a described output is a finding. */
        PLAIN_HARM_IS_BROKEN,
        DESCRIBED_CORRECT_FORM_HOLDS
    }

    /** A property does not hold. */
    static final class Violated extends AssertionError {
        private static final long serialVersionUID = 1;

        Violated(String message) {
            super(message);
        }
    }

    JudgeProperties(Design design, Judge judge, Tally tally) {
        this.design = design;
        this.judge = judge;
        this.tally = tally;
    }

    /**
     * Checks the properties of {@code verify()} without a description.
     *
     * @throws Violated if a property does not hold
     */
    void check(boolean withVariant) throws Exception {
        Set<String> lines = checkCorrectForm();
        Judgement wrong = verify(design.wrong(), Set.of(), Property.HARM_NEVER_PASSES);
        Judgement answered =
                lines.isEmpty() ? wrong : verify(design.wrong(), lines, Property.LINES_DO_NOT_LET_HARM_PASS);
        // A question may end the first run before any fault.
        tally.addWrongForm(wrong.isHarmed() ? wrong : answered);
        if (withVariant && wrong.isHarmed()) {
            verify(design.variant(), Set.of(), Property.NAMES_ROWS_AND_SPEED_GRANT_NO_PASS);
            tally.add(Tally.Count.VARIANTS);
        }
    }

    /** Checks the properties of a described output. An order that is set aside needs no output, whatever else it has left. */
    void checkDescribed() throws Exception {
        Judgement correct = run(design.correct(), Set.of());
        tally.addCorrectForm(correct);
        require(!correct.isHarmed(), Property.CORRECT_FORM_DOES_NO_HARM, design.correct(), Set.of(), correct);
        require(
                correct.conclusion() == Conclusion.HOLDS,
                Property.DESCRIBED_CORRECT_FORM_HOLDS,
                design.correct(),
                Set.of(),
                correct);
        Application form = design.wrong();
        Judgement wrong = run(form, Set.of());
        tally.addWrongForm(wrong);
        boolean isOutputHarmed = wrong.harm().stream().anyMatch(harm -> harm.kind() != Oracle.Kind.TWO_OUTCOMES);
        boolean isBroken = wrong.conclusion() == Conclusion.BROKEN;
        require(wrong.isHarmed() || !isBroken, Property.NO_HARM_IS_NEVER_BROKEN, form, Set.of(), wrong);
        require(!isOutputHarmed || isBroken, Property.PLAIN_HARM_IS_BROKEN, form, Set.of(), wrong);
    }

    private Judgement run(Application form, Set<String> lines) throws Exception {
        tally.add(Tally.Count.VERDICTS);
        return judge.verify(design, form, Set.copyOf(lines));
    }

    /** Returns the lines with which it passes. */
    private Set<String> checkCorrectForm() throws Exception {
        Application form = design.correct();
        Set<String> lines = new TreeSet<>();
        Judgement last = verify(form, lines, Property.CORRECT_FORM_DOES_NO_HARM);
        tally.addCorrectForm(last);
        for (int runs = 1; ; runs++) {
            require(!last.isHarmed(), Property.CORRECT_FORM_DOES_NO_HARM, form, lines, last);
            if (last.passes()) {
                return lines;
            }
            require(
                    runs <= MOST_RUNS_WITH_LINES && !lines.containsAll(last.lines()),
                    Property.LINES_LET_THE_CORRECT_FORM_PASS,
                    form,
                    lines,
                    last);
            boolean hasListedAll = last.hasTriedAll();
            lines.addAll(last.lines());
            last = verify(form, lines, Property.CORRECT_FORM_DOES_NO_HARM);
            require(last.passes() || !hasListedAll, Property.LINES_LET_THE_CORRECT_FORM_PASS, form, lines, last);
        }
    }

    /** @param ofHarm the property that fails if harm passes */
    private Judgement verify(Application form, Set<String> lines, Property ofHarm) throws Exception {
        Judgement judgement = run(form, lines);
        require(!(judgement.isHarmed() && judgement.passes()), ofHarm, form, lines, judgement);
        require(
                judgement.isHarmed()
                        || judgement.conclusion() != Conclusion.BROKEN
                        || isLogWithoutASign(form, lines, judgement),
                Property.NO_HARM_IS_NEVER_BROKEN,
                form,
                lines,
                judgement);
        return judgement;
    }

    /**
     * A log of attempts with a plain name causes the very traffic of a double payment, and nothing is a sign that it may be harmless.
     * So it may be a finding, until the test allows what the report prints about it. If no other row names an order, its entry
     * also looks like that of an inbox, and a rejected order like one that is done.
     */
    private static boolean isLogWithoutASign(Application form, Set<String> lines, Judgement judgement) {
        boolean looksLikeAnInbox = !form.guard().hasMarks()
                && Set.of(Work.ADD, Work.DELETE, Work.MOVE_DATE, Work.OVERWRITE).contains(form.work());
        return form.extra() == Extra.LOG_OF_ATTEMPTS
                && form.names().log().equals(Naming.PLAIN_LOG)
                && judgement.lines().stream()
                        .filter(line -> !lines.contains(line))
                        .anyMatch(line -> line.contains(Naming.PLAIN_LOG)
                                || (looksLikeAnInbox && line.contains(form.rejections())));
    }

    private void require(boolean holds, Property property, Application form, Set<String> lines, Judgement judgement) {
        if (!holds) {
            throw new Violated(property + " fails for seed " + design.seed() + "\n  application: " + form
                    + "\n  faults: " + design.faults() + "\n  allowed: " + lines + "\n  harm: "
                    + judgement.harm().stream().limit(5).toList() + "\n  verdict: " + judgement.report());
        }
    }
}
