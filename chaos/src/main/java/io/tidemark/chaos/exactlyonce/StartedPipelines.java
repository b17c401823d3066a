package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.internal.engine.instances.Routes;
import io.tidemark.chaos.internal.engine.instances.WatchedInstance;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.killtests.Deployment;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import io.tidemark.chaos.internal.replay.ReplayedApplication;
import io.tidemark.chaos.internal.replay.StartedApplications;
import io.tidemark.chaos.internal.stores.SavedStores;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The instances that a test without faults has started, as a replay needs them. They reach Kafka directly. While the test is
 * recorded, they reach other services through a gateway, because only their requests show the login to Redis. Thread-safe.
 */
final class StartedPipelines implements ReplayedApplication, Routes, AutoCloseable {
    private final RunScope ownScope;
    private final Deployment deployment;
    private final StartedApplications all;
    private final List<Pipeline.Factory> pipelines = new CopyOnWriteArrayList<>();
    private final DatabaseLogins routes = new DatabaseLogins(Map.of());
    private final Map<String, DatabaseLogins.Login> logins = new ConcurrentHashMap<>();
    private final Map<InetSocketAddress, InetSocketAddress> given = new ConcurrentHashMap<>();
    private @Nullable Gateway gateway;

    /** True if it was started before the test method, and so may be needed after it. */
    private volatile boolean isOfOthers;

    StartedPipelines(RunScope scope, Deployment deployment) {
        this.ownScope = scope;
        this.deployment = deployment;
        this.all = StartedApplications.of(scope.cluster());
    }

    /** Returns an instance that connects without a gateway. */
    Program add(int number, Pipeline.Factory factory) {
        if (pipelines.isEmpty()) {
            all.add(this);
            isOfOthers = !all.isRecorded();
        }
        pipelines.add(factory);
        return direct(number, factory);
    }

    private Program direct(int number, Pipeline.Factory factory) {
        WatchedInstance watched = WatchedInstance.direct(given);
        all.onInstance(watched);
        return PipelineProgram.direct(ownScope.cluster(), number, this, factory, watched);
    }

    @Override
    public InetSocketAddress addressOf(String name, String host, int port) {
        InetSocketAddress address = routeTo(name, host, port);
        given.put(InetSocketAddress.createUnresolved(host, port), address);
        return address;
    }

    private synchronized InetSocketAddress routeTo(String name, String host, int port) {
        if (isOfOthers || !all.isRecorded()) {
            return new InetSocketAddress(host, port);
        }
        if (gateway == null) {
            Gateways gateways = new Gateways(ownScope.cluster());
            gateways.intercept(this::onRequest);
            gateway = gateways.open(0);
        }
        InetSocketAddress proxy = gateway.addressOf(name, host, port);
        routes.onRoute(name, host, port, proxy);
        return proxy;
    }

    private void onRequest(Exchange exchange) {
        RedisLogin login = exchange.redisLogin();
        if (login != null && !exchange.isAnswered()) {
            all.onStore(stores -> stores.addRedis(exchange.service(), exchange.serviceAddress(), login));
        }
    }

    @Override
    public void onDatabase(String name, String url, @Nullable String user, @Nullable String password) {
        if (url.startsWith("jdbc:")) {
            String real = routes.real(name, url);
            // H2 would create a missing database for this login, and then refuse that of the application.
            boolean mayCreate = real.startsWith("jdbc:h2:")
                    && !real.toUpperCase(Locale.ROOT).contains(";IFEXISTS=");
            logins.put(name, DatabaseLogins.byUrl(mayCreate ? real + ";IFEXISTS=TRUE" : real, user, password));
            if (all.isRecorded()) {
                inThreadOfFixture(() -> all.onStore(this::addStoresTo));
            }
        }
    }

    /** In a thread of the application, the fixture's connection to a store would count as one past the proxy. */
    private static void inThreadOfFixture(Runnable work) {
        ClassLoader drivers = Thread.currentThread().getContextClassLoader();
        CompletableFuture.runAsync(work, task -> {
                    Thread thread = new Thread(null, task, "tidemark-stores", 0, false);
                    thread.setContextClassLoader(drivers);
                    thread.start();
                })
                .join();
    }

    @Override
    public boolean acceptsEmbedded() {
        return true;
    }

    @Override
    public Optional<RunScope> scope() {
        return Optional.of(ownScope);
    }

    /** Nothing tells whether two tests start the same application, but the code that starts it. */
    @Override
    public Object identity() {
        return List.copyOf(pipelines);
    }

    @Override
    public void addStoresTo(SavedStores stores) {
        logins.forEach(stores::addDatabase);
    }

    @Override
    public void pause(RunScope scope) {
        deployment.close();
        if (isOfOthers) {
            scope.part(Resumption.class, this, Resumption::new);
        }
    }

    @Override
    public boolean resumes() {
        return isOfOthers;
    }

    @Override
    public List<Program.Factory> factories(RunScope scope, DatabaseLogins ofReplay) {
        return pipelines.stream()
                .map(factory -> PipelineAccess.programsOf(factory, scope, ofReplay))
                .toList();
    }

    @Override
    public synchronized void close() {
        all.remove(this);
        pipelines.clear();
        if (gateway != null) {
            gateway.all().close();
            gateway = null;
        }
    }

    private final class Resumption implements RunScope.Part {
        @Override
        public void close() {
            for (Pipeline.Factory factory : pipelines) {
                deployment.start(
                        PipelineAccess.programsOf(factory, ownScope, routes), number -> direct(number, factory));
            }
        }
    }
}
