package io.tidemark.diagnosis;

import io.tidemark.account.When;

/** A reason why a test may have failed. */
public record Cause(Weight weight, When when, String text) {
    /** How well something explains a failure. */
    public enum Weight {
        /** A record or a client has come to harm. */
        HARM("cause"),
        /** A healthy application rarely does this. */
        UNUSUAL("likely cause"),
        /** Healthy applications do this too, so it is shown only if there is nothing better. */
        HINT("possible cause"),
        /** An error after which the application has gone on to later input. Tests provoke these, so it comes last and hides nothing. */
        PASSED("earlier error");

        private final String subject;

        Weight(String subject) {
            this.subject = subject;
        }

        /** Returns the subject of its warnings in the evidence. */
        public String subject() {
            return subject;
        }
    }

    static Cause harm(When when, String text) {
        return new Cause(Weight.HARM, when, text);
    }

    static Cause unusual(When when, String text) {
        return new Cause(Weight.UNUSUAL, when, text);
    }

    static Cause hint(When when, String text) {
        return new Cause(Weight.HINT, when, text);
    }
}
