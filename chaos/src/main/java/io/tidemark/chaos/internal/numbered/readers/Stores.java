package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.Services;
import io.tidemark.chaos.internal.engine.traffic.ServiceTraffic;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.numbered.twins.Allowances;
import io.tidemark.chaos.internal.numbered.twins.Write;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads all databases of SQL and of Redis, and gives their tables names that no other place has. */
final class Stores implements AutoCloseable {
    private static final int MOST_FAILURES = 3;

    private final Traffic traffic;
    private final DatabaseLogins logins;
    private final Allowances allowances;
    private final Predicate<String> hasInputNumber;
    private final Map<Address, Store> stores = new LinkedHashMap<>();
    private final Map<Store, Integer> failures = new HashMap<>();
    /** The store of the first table that had each name. */
    private final Map<String, Store> owners = new HashMap<>();

    /** The writes as they were when the last reading began. */
    private List<Services.Sent> sent = List.of();

    private long ownWrites;
    private Survey.Occasion occasion = Survey.Occasion.AFTER_BASELINE;

    /** @param redisDatabase -1 for a database of SQL */
    private record Address(String service, int redisDatabase) {
        static Address of(Services.Kind kind) {
            Services.Redis redis = kind.redis();
            return new Address(
                    kind.service(), redis == null ? -1 : redis.login().database());
        }
    }

    private final class Others implements Survey.Context {
        private final String service;
        private final Set<String> tables = new HashSet<>();
        private int known;

        Others(String service) {
            this.service = service;
        }

        @Override
        public Survey.Occasion occasion() {
            return occasion;
        }

        @Override
        public Set<String> writtenByOthers() {
            sent.subList(known, sent.size()).stream()
                    .filter(one -> !one.kind().service().equals(service))
                    .flatMap(one -> Writes.withoutReader(one, "").stream())
                    .forEach(write -> tables.addAll(write.places()));
            known = sent.size();
            return tables;
        }
    }

    private interface Work {
        void run() throws SQLException, IOException;
    }

    Stores(Traffic traffic, DatabaseLogins logins, Allowances allowances, Predicate<String> hasInputNumber) {
        this.hasInputNumber = hasInputNumber;
        this.traffic = traffic;
        this.logins = logins;
        this.allowances = allowances;
    }

    /** If a store cannot be read now, returns its tables as they were. */
    List<Place> read(boolean isFresh) {
        Map<String, Long> changes = new HashMap<>();
        ServiceTraffic services = traffic.services();
        stores.keySet().forEach(address -> changes.put(address.service(), services.changes(address.service())));
        sent = services.writes().stream()
                .filter(one -> one.kind().language() != Language.HTTP)
                .toList();
        open(sent.stream().map(Services.Sent::kind).toList());
        List<Place> places = new ArrayList<>();
        stores.forEach((address, store) -> {
            List<Services.Sent> writes = writesTo(address);
            long count = changes.getOrDefault(store.service(), 0L) + ownWrites;
            attempt(store, isFresh, !writes.isEmpty(), () -> store.read(writes, count, isFresh));
            store.names().forEach(name -> owners.putIfAbsent(name, store));
            store.places().forEach(table -> places.add(table.named(nameOf(store, table.name()))));
        });
        occasion = occasion == Survey.Occasion.AFTER_OWN_WRITES ? Survey.Occasion.BASELINE : occasion;
        return places;
    }

    void survey(boolean isOn) {
        occasion = isOn ? Survey.Occasion.BASELINE : Survey.Occasion.AFTER_BASELINE;
    }

    void onOwnWrite() {
        ownWrites++;
        occasion = occasion == Survey.Occasion.BASELINE ? Survey.Occasion.AFTER_OWN_WRITES : occasion;
    }

    private void open(List<Services.Kind> requests) {
        logins.all().forEach((service, login) -> {
            Address address = new Address(service, -1);
            if (!allowances.ignores(service)) {
                stores.computeIfAbsent(
                        address,
                        first -> new SqlStore(
                                service,
                                // Spring's login may replace the one of a URL.
                                () -> logins.all().getOrDefault(service, login).connect(),
                                name -> isIgnored(address, name),
                                () -> traffic.gateways().leadTo(service),
                                () -> new HeldTable(service, hasInputNumber),
                                new Others(service)));
            }
        });
        for (Services.Kind kind : requests) {
            Services.Redis redis = kind.redis();
            if (redis != null && !allowances.ignores(kind.service())) {
                stores.computeIfAbsent(
                        Address.of(kind),
                        first -> new RedisStore(redis, () -> new HeldTable(redis.service(), hasInputNumber)));
            }
        }
    }

    /** @param name of a table, or of a column as {@code table.column} */
    private boolean isIgnored(Address address, String name) {
        Store store = stores.get(address);
        return store != null && allowances.ignores(isTaken(store, name) ? store.service() + "." + name : name);
    }

    private List<Services.Sent> writesTo(Address address) {
        return sent.stream()
                .filter(one -> Address.of(one.kind()).equals(address))
                .toList();
    }

    private boolean isTaken(Store store, String table) {
        return traffic.topics().written().containsKey(table)
                || !owners.getOrDefault(table, store).equals(store);
    }

    private String nameOf(Store store, String table) {
        owners.putIfAbsent(table, store);
        return isTaken(store, table) ? store.service() + "." + table : table;
    }

    /**
     * @param insists true to try again at once
     * @param isNeeded true if there is no verdict without the store
     */
    private void attempt(Store store, boolean insists, boolean isNeeded, Work work) {
        for (int attempts = insists ? MOST_FAILURES : 1; attempts > 0; attempts--) {
            try {
                work.run();
                failures.remove(store);
                return;
            } catch (SQLException | IOException | RuntimeException e) {
                // A pool or a driver may throw anything.
                store.disconnect();
                if (failures.merge(store, 1, Integer::sum) >= MOST_FAILURES && isNeeded) {
                    throw cannotRead(store, e);
                }
            }
        }
    }

    /** It has no cause, because the message of a driver may quote the URL with its password. */
    private static IllegalStateException cannotRead(Store store, Exception failure) {
        String name = store.service();
        String why = failure instanceof SQLException sql
                ? "SQL state " + sql.getSQLState()
                : failure.getClass().getSimpleName();
        String cure = store instanceof SqlStore
                ? "Pass a data source with database(\"" + name + "\", dataSource), or leave"
                : "Leave";
        return new IllegalStateException(
                "The test cannot read [" + name + "], so there is no verdict. Its own connection has failed with " + why
                        + ". " + cure + " it out with ignoring(\"" + name + "\")");
    }

    /** Returns the writes to all services but those of HTTP, as they were at the last reading. */
    List<Write> writes() {
        List<Write> writes = new ArrayList<>();
        stores.forEach((address, store) -> store.describe(writesTo(address))
                .forEach(write -> writes.add(new Write(
                        write.name(),
                        write.service(),
                        write.places().stream()
                                .map(table -> nameOf(store, table))
                                .collect(Collectors.toCollection(TreeSet::new)),
                        write.lockColumns(),
                        write.unread(),
                        write.facts(),
                        write.counters()))));
        for (Services.Sent one : sent) {
            Services.Kind kind = one.kind();
            boolean endsATransaction = kind.language() == Language.REDIS && kind.command() == null;
            if (!stores.containsKey(Address.of(kind)) && !endsATransaction) {
                Writes.withoutReader(one, whyUnread(kind)).ifPresent(writes::add);
            }
        }
        return writes;
    }

    private String whyUnread(Services.Kind kind) {
        String service = kind.service();
        if (allowances.ignores(service)) {
            return "the test leaves out " + service;
        }
        String cure = "database(\"" + service + "\", dataSource)";
        return kind.language() == Language.SQL
                ? "the test has no login to " + service + ". Pass one with " + cure
                : "the protocol of " + service + " is unknown or encrypted. If it has a JDBC driver, use " + cure
                        + ". Otherwise read it with reading(\"" + service + "\", () -> rows)";
    }

    /** Returns the tables that have changed without the application. */
    Stream<String> foreign() {
        return stores.values().stream()
                .flatMap(store -> store instanceof SqlStore sql
                        ? sql.foreign().map(table -> nameOf(store, table))
                        : Stream.empty());
    }

    /** Returns the databases whose statements no gateway sees. */
    Stream<String> unproxied() {
        return stores.values().stream()
                .map(Store::service)
                .filter(service -> !traffic.gateways().leadTo(service));
    }

    void findNumbers(UsedNumbers numbers) {
        List<Services.Kind> requests = Stream.concat(
                        sent.stream().map(Services.Sent::kind), traffic.services().queries().stream())
                .toList();
        open(requests);
        stores.forEach((address, store) -> attempt(
                store,
                false,
                false,
                () -> store.findNumbers(
                        requests.stream()
                                .filter(kind -> Address.of(kind).equals(address))
                                .toList(),
                        numbers)));
    }

    @Override
    public void close() {
        stores.values().forEach(Store::disconnect);
    }
}
