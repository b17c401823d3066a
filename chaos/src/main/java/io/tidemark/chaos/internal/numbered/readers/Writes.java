package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.engine.run.Services;
import io.tidemark.chaos.internal.numbered.twins.Write;
import io.tidemark.chaos.internal.numbered.twins.Write.Fact;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import io.tidemark.chaos.internal.proxy.sql.SqlWrite;
import io.tidemark.chaos.internal.proxy.sql.Statements;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes writes as far as the requests alone tell. */
final class Writes {
    private Writes() {}

    static String nameOf(Services.Kind kind) {
        return kind.language() == Language.UNKNOWN
                ? "requests to " + kind.service() + " that the proxy cannot read"
                : Statements.shortened(kind.statement());
    }

    static Set<Fact> factsOf(Services.Sent sent, boolean keepsData) {
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        if (sent.isOnlyAtStart()) {
            facts.add(Fact.ONLY_AT_START);
        }
        if (keepsData) {
            facts.add(Fact.KEEPS_DATA);
        }
        return facts;
    }

    /** Returns nothing for a request that ends a transaction or defines the schema. */
    static Optional<Write> withoutReader(Services.Sent sent, String reason) {
        Services.Kind kind = sent.kind();
        if (kind.language() != Language.SQL) {
            return Optional.of(
                    new Write(nameOf(kind), kind.service(), Set.of(), Set.of(), reason, factsOf(sent, false)));
        }
        return SqlWrite.of(kind.statement()).map(sql -> {
            boolean keepsData =
                    sql.targets().isEmpty() && sql.functions().isEmpty() && !sql.isOpaque() && !sql.leavesTables();
            Set<String> tables = sql.targets().stream()
                    .map(target -> target.table().inLowerCase())
                    .collect(Collectors.toCollection(TreeSet::new));
            return new Write(
                    nameOf(kind), kind.service(), tables, Set.of(), keepsData ? "" : reason, factsOf(sent, keepsData));
        });
    }

    /** Joins the writes that have the same name and the same places. What is known must hold for each of them. */
    static List<Write> distinct(List<Write> writes) {
        Map<List<Object>, Write> all = new LinkedHashMap<>();
        for (Write write : writes) {
            all.merge(
                    List.of(write.service(), write.name(), write.places()),
                    write,
                    (one, other) -> new Write(
                            one.name(),
                            one.service(),
                            one.places(),
                            common(one.lockColumns(), other.lockColumns()),
                            one.unread().isEmpty() ? other.unread() : one.unread(),
                            common(one.facts(), other.facts()),
                            common(one.counters(), other.counters())));
        }
        return List.copyOf(all.values());
    }

    private static <T> Set<T> common(Set<T> one, Set<T> other) {
        return one.stream().filter(other::contains).collect(Collectors.toUnmodifiableSet());
    }
}
