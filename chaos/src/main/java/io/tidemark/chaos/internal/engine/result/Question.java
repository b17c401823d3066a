package io.tidemark.chaos.internal.engine.result;

import io.tidemark.internal.content.secrets.Secrets;

/**
 * Something that only the owner of the application can judge.
 *
 * @param difference names it for {@code allowing(...)}. It is equal in each run and in each release, and has no secret
 * @param seen what the run has observed
 * @param text one question, to which "yes" means that the difference is harmless
 */
public record Question(String difference, String seen, String text) {
    public Question {
        difference = Secrets.UNKNOWN.hide(difference);
    }

    /** Returns the call with which a test answers "yes". */
    public String line() {
        return lineFor(difference);
    }

    public static String lineFor(String difference) {
        return ".allowing(" + Cause.literal(Secrets.UNKNOWN.hide(difference)) + ")";
    }

    /** Returns for example {@code 2 open questions}. */
    public static String countOf(int questions) {
        return questions + (questions == 1 ? " open question" : " open questions");
    }
}
