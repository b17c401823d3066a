package io.tidemark.chaos.internal.strikes;

import io.tidemark.internal.audit.Attempts;
import io.tidemark.internal.audit.Target;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Commit;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.settings.Incident;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An incident that is over.
 *
 * @param miss why it has not happened as it was meant to, as a part of a sentence; empty if it has
 * @param description what the brokers have done, as a sentence without its full stop
 * @param connected the ids of the clients that had a connection when it began
 * @param begin when the request arrived that has triggered it
 * @param end when all brokers were back and in sync
 */
public record Hit(
        Strike strike,
        Target target,
        String description,
        Optional<String> miss,
        Set<String> connected,
        When begin,
        When end) {
    /** Returns the time until the brokers were back, each failed write had its last retry, and an interrupted commit had succeeded. */
    public long stallMs(Account account) {
        Stream<When> retries = Attempts.retriesIn(account.writes().stream()
                        .filter(write -> !write.when().isBefore(begin))
                        .toList())
                .keySet()
                .stream()
                .map(Write::when);
        Stream<When> commit = account.commits().stream()
                .filter(each -> strike.incident() == Incident.COMMIT
                        && each.clientId().equals(target.clientId())
                        && begin.isBefore(each.when()))
                .map(Commit::when)
                .limit(1);
        return Stream.concat(retries, commit).mapToLong(begin::msUntil).reduce(begin.msUntil(end), Math::max);
    }
}
