package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.result.Target;
import java.util.List;
import java.util.stream.Stream;

/** Why a place gets no guarantee, each with what a user can do about it. */
public final class UnseenCauses {
    public static final String NO_FAULT =
            "no fault has met a request that writes it. The page of the test says why each fault was"
                    + " not tried. Mend what other rows name first, and let the test wait for this write";
    public static final String NO_OUTPUT =
            "it writes no table, topic or request that can be compared. Send a record that"
                    + " makes it write, and use its real database or a stub server in place of a mock";
    public static final String MORE_PATIENCE =
            ". The page of the test has the log of this fault. If the application is only slow,"
                    + " raise tidemark.replay.patience.seconds";
    public static final String STUCK = "it does not get past its input, not even after a restart" + MORE_PATIENCE;
    public static final String CUT_BODY =
            "the proxy keeps only the first 64 KB of a body. Send input that leads to a smaller request";
    public static final String CONFLICT =
            "a request has had no response, and another has got status 409, so the service may or may not have carried it out. Let the stub accept a repeat";

    public static final String TOO_MANY_BYTES =
            "together they have more than 32 MB. Send fewer or smaller records at a time";

    public static final String UNDECIDED =
            " until a restart, and it is unknown whether the next record would be committed past it."
                    + " If the test sends only one record, add a second with another key and id. If the application only pauses,"
                    + " raise tidemark.replay.patience.seconds";

    public static final String STALLED =
            " until Tidemark has restarted the running application, which nothing may do in production."
                    + " Let the application recover by itself, or exit. If it only pauses, raise tidemark.replay.patience.seconds";

    private UnseenCauses() {}

    /** Returns what follows a difference that an unfinished row may explain. It names that row, if the difference does not. */
    public static String waiting(Difference difference, List<Difference> ofTrial) {
        String row = Stream.concat(Stream.of(difference), ofTrial.stream())
                .filter(one -> one.target().kind() == Target.Kind.TABLE
                        && (one.form() == Difference.Form.UNEXPECTED || one.form() == Difference.Form.OTHER_VALUE))
                .findFirst()
                .filter(one -> !one.equals(difference))
                .map(one -> ". In " + one.target() + ", " + one.text())
                .orElse("");
        return row + ", but a lease, a lock or a timer may still release it. Shorten that time in the test,"
                + " or raise tidemark.replay.patience.seconds";
    }

    public static String refused(int status) {
        return "the service answers it with status " + status + " in a replay without a fault."
                + " Let its stub accept the request any number of times, also after the test method has ended";
    }

    /** Returns false if a name has the separator of the setting, or a sign that a shell or Java reads within double quotes. */
    static boolean canBePasted(String... names) {
        return Stream.of(names).allMatch(name -> name.matches("[^,\"$`\\\\!\\p{Cc}]*"));
    }

    /** Returns the sentence that follows another remedy, with both ways to leave places or fields out. */
    public static String orIgnore(String... names) {
        String list = String.join(",", names);
        String quoted = '"' + String.join("\", \"", names) + '"';
        return ". To leave it out, set -Dtidemark.replay.ignoring="
                + (list.matches("[\\w.,-]*") ? list : '"' + list + '"') + " or @Replay(ignoring = "
                + (names.length > 1 ? "{" + quoted + "}" : quoted) + ")";
    }
}
