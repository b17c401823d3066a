package io.tidemark.chaos.internal.stores;

import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import io.tidemark.chaos.internal.proxy.service.Witness;
import io.tidemark.chaos.internal.proxy.sql.SqlWrite;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Shows each request of a replay to its store before the server gets it, and holds back what could not be undone. Thread-safe. */
public final class StoreGuard implements Witness {
    private final SavedStores stores;

    /** Follows the stores as they are added. It takes no lock, because the proxy must not wait for a reading. */
    private final List<SavedStore<?>> all;

    private final DatabaseLogins logins;
    private final SchemaGuard schema = new SchemaGuard();
    /** The stores that a request through the proxy has met. */
    private final Set<SavedStore<?>> met = ConcurrentHashMap.newKeySet();

    /** The writes that were let through, and have had no response. */
    private final Set<Object> runningWrites = ConcurrentHashMap.newKeySet();

    private volatile boolean isStopped;
    private volatile boolean hasInput;
    private volatile String refusal = "";

    public StoreGuard(SavedStores stores, DatabaseLogins logins) {
        this.all = stores.all();
        this.stores = stores;
        this.logins = logins;
        logins.avoidTlsTo(service ->
                databasesOf(service).anyMatch(store -> store.belongsTo(service) && store.acceptsPlainText()));
    }

    /** Saves the databases of instances that have started. */
    public void beforeInput() {
        if (!logins.unrouted().isEmpty()) {
            throw new CannotRestore("its application reaches the database " + logins.unrouted()
                    + " without the proxy, so no fault would meet it. Give it a URL with a host, or that of H2");
        }
        logins.all().forEach((name, login) -> {
            if (!stores.has(name)) {
                stores.addDatabase(name, login);
            }
        });
        // A test names a database that no instance reaches if, for example, its stub of a service writes there.
        all.stream()
                .filter(store -> logins.given().contains(store.name)
                        && !met.contains(store)
                        && logins.routed().stream().noneMatch(store::belongsTo))
                .forEach(store -> store.inReplays(StoreReplays::trustUnseenWrites));
        schema.beforeInput();
        hasInput = true;
    }

    /** Says that the application now does what it has done in the test, until it ends. */
    public void onInputWithoutFault() {
        all.forEach(store -> store.inReplays(StoreReplays::onInputWithoutFault));
    }

    @Override
    public LongConsumer before(Request request) throws IOException {
        Object write = new Object();
        LongConsumer done = rows -> runningWrites.remove(write);
        try {
            if (request.content().isChange()) {
                runningWrites.add(write);
            }
            if (request.content().isChange() || isStopped) {
                check();
            }
            if (request.content().language() == Language.HTTP) {
                for (SavedStore<?> store : all) {
                    Runnable onResponse = store.replays().beforeCall();
                    done = done.andThen(rows -> onResponse.run());
                }
            }
            for (SavedStore<?> store : storesOf(request)) {
                met.add(store);
                done = done.andThen(store.replays().before(request));
            }
        } catch (CannotRestore e) {
            done.accept(0);
            if (ofStores() != Preparation.REPEAT) {
                refuse(e);
            }
            throw new IOException("The request was held back", e);
        }
        LongConsumer all = done;
        return rows -> guarded(() -> all.accept(rows));
    }

    private List<? extends SavedStore<?>> storesOf(Request request) {
        String service = request.service();
        RedisLogin redis = request.redis();
        if (redis != null) {
            Predicate<SavedStore<?>> isUsed = store -> store instanceof RedisDatabase database
                    && database.database == redis.database()
                    && store.names.contains(service);
            if (all.stream().noneMatch(isUsed)) {
                stores.addRedis(service, request.address(), redis);
            }
            return all.stream().filter(isUsed).toList();
        } else if (request.content().language() != Language.SQL) {
            return all.stream()
                    .filter(store -> request.content().language() == Language.UNKNOWN && store.belongsTo(service))
                    .toList();
        }
        List<SqlDatabase> databases = databasesOf(service).toList();
        boolean writes = hasInput
                ? request.content().isChange()
                : databases.isEmpty()
                        && !logins.all().containsKey(service)
                        && SqlWrite.of(request.content().name())
                                .filter(write -> !write.targets().isEmpty())
                                .isPresent();
        if (writes && !stores.has(service)) {
            throw new CannotRestore(
                    "there is no login to [" + service + "], so changes could not be undone. Give the test a field"
                            + " ReplayedStore.database(\"" + service + "\", dataSource)");
        }
        return databases;
    }

    /** Until an instance has started, a service without a store may be any database under another name. */
    private Stream<SqlDatabase> databasesOf(String service) {
        return all.stream()
                .filter(store -> store instanceof SqlDatabase && (store.belongsTo(service) || !stores.has(service)))
                .map(SqlDatabase.class::cast);
    }

    @Override
    public boolean skips(String service, String sql) {
        databasesOf(service).forEach(store -> store.replays().onSql(sql));
        try {
            return schema.skips(service, sql, drop -> databasesOf(service).anyMatch(store -> store.hasRowsIn(drop)));
        } catch (CannotRestore e) {
            refuse(e);
            return false;
        }
    }

    @Override
    public void onUnreadResponse(String service) {
        guarded(() -> all.stream()
                .filter(store -> store.belongsTo(service))
                .forEach(store -> store.replays().onUnreadResponse()));
    }

    private void guarded(Runnable work) {
        try {
            work.run();
        } catch (CannotRestore e) {
            refuse(e);
        }
    }

    private synchronized void refuse(CannotRestore reason) {
        refusal = refusal.isEmpty() ? String.valueOf(reason.getMessage()) : refusal;
    }

    /** Fails if it has refused a request. It then lets no further write pass. */
    public void check() {
        if (!refusal.isEmpty()) {
            throw new CannotRestore(refusal);
        }
    }

    /** Holds back all further requests. */
    void stop(String reason) {
        refuse(new CannotRestore(reason));
        isStopped = true;
    }

    boolean hasRunningWrites() {
        return !runningWrites.isEmpty();
    }

    /** Writes the test's rows that may be missing to files. */
    List<RescueFile> rescue() {
        return all.stream().flatMap(store -> store.rescue().stream()).toList();
    }

    public Preparation preparation() {
        return Collections.max(
                List.of(ofStores(), schema.hasSkipped() ? Preparation.REPEAT_AFTER_INPUT : Preparation.READY));
    }

    private Preparation ofStores() {
        return all.stream()
                .map(store -> store.replays().preparation())
                .max(Comparator.naturalOrder())
                .orElse(Preparation.READY);
    }

    /** Says that all instances of a replay have ended, and their connections too. */
    public void onApplicationEnded() {
        runningWrites.clear();
        schema.onApplicationEnded(ofStores() != Preparation.REPEAT);
        stores.onApplicationEnded();
    }
}
