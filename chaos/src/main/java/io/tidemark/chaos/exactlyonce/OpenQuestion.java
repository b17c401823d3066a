package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.engine.result.Question;

/**
 * A write that a verdict could not compare, or a difference that may be harmless. Only the owner of the application can tell.
 *
 * <pre>{@code
 * verdict.questions().forEach(open -> System.out.println(open.question() + " If so, add " + open.line()));
 * }</pre>
 *
 * @param seen what the run has observed
 * @param question "yes" means that it is harmless
 * @param difference the argument of {@link ExactlyOnce#allowing} that answers "yes"
 */
@ApiStatus.Stable
public record OpenQuestion(String seen, String question, String difference) {
    /** Returns the call to paste into the test, for example {@code .allowing("further entries in payment_log")}. */
    public String line() {
        return Question.lineFor(difference);
    }
}
