package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.chaos.internal.engine.instances.Bypasses;
import io.tidemark.chaos.internal.engine.instances.Routes;
import io.tidemark.chaos.internal.engine.instances.WatchedInstance;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.proxy.BackOffClock;
import io.tidemark.chaos.internal.proxy.ClientTimeouts;
import io.tidemark.chaos.internal.proxy.Gateway;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A {@link Pipeline} as the judge runs it. */
record PipelineProgram(Pipeline pipeline, Optional<WatchedInstance> watched) implements Program {
    /** The topics and the group for {@link Pipeline.Instance}. */
    record Work(String input, String output, String group) {
        static final Work UNKNOWN = new Work("", "", "");
    }

    private record Routed(RunScope run, Gateway gateway, DatabaseLogins logins, AtomicBoolean asksBoot)
            implements Routes {
        @Override
        public void onBootTransactions() {
            asksBoot.set(true);
        }

        @Override
        public InetSocketAddress addressOf(String name, String host, int port) {
            InetSocketAddress proxy = gateway.addressOf(name, host, port);
            Bypasses.of(run)
                    .ifPresent(bypasses -> bypasses.onRoute(InetSocketAddress.createUnresolved(host, port), proxy));
            logins.onRoute(name, host, port, proxy);
            return proxy;
        }

        @Override
        public void onDatabase(String name, String url, @Nullable String user, @Nullable String password) {
            logins.add(name, url, user, password);
            Bypasses.of(run).ifPresent(bypasses -> bypasses.onDatabase(name));
        }

        @Override
        public boolean avoidsTls(String name) {
            return logins.avoidsTls(name);
        }

        @Override
        public Optional<RunScope> scope() {
            return Optional.of(run);
        }

        @Override
        public Optional<BackOffClock> backOffs() {
            return gateway.all().backOffs();
        }

        @Override
        public void onClients(Supplier<List<ClientTimeouts.Timeout>> timeouts) {
            gateway.all().timeouts().set(gateway.instance(), timeouts);
        }

        @Override
        public boolean isOfCluster(int port) {
            return ClusterInternals.leadsToBroker(run.cluster(), port);
        }
    }

    /** Returns what a test can reach of a running instance. */
    static RunningApplication running(Program program) {
        if (program instanceof PipelineProgram own && own.pipeline instanceof RunningApplication application) {
            return application;
        }
        throw new IllegalStateException(
                "The test cannot reach this kind of pipeline. Use Pipeline.of or SpringBootPipeline, or let"
                        + " your Pipeline implement RunningApplication");
    }

    static Program.Factory factory(RunScope scope, Work work, DatabaseLogins logins, Pipeline.Factory pipelines) {
        AtomicBoolean asksBoot = new AtomicBoolean();
        return new Program.Factory() {
            @Override
            public boolean asksBootForTransactions() {
                return asksBoot.get();
            }

            @Override
            public Program behind(Gateway gateway) {
                Pipeline pipeline = pipelines.create(instance(
                        scope.cluster(),
                        gateway.bootstrapServers(),
                        gateway.instance(),
                        work,
                        new Routed(scope, gateway, logins, asksBoot)));
                return new PipelineProgram(
                        pipeline,
                        Bypasses.of(scope).flatMap(bypasses -> bypasses.watch(gateway, pipeline.isProcess())));
            }

            @Override
            public void report(Coverage coverage) {
                scope.report(coverage);
            }
        };
    }

    /** Returns an instance that connects without a gateway. */
    static Program direct(
            Cluster cluster, int number, Routes routes, Pipeline.Factory pipelines, WatchedInstance watched) {
        return new PipelineProgram(
                watched.call(() ->
                        pipelines.create(instance(cluster, cluster.bootstrapServers(), number, Work.UNKNOWN, routes))),
                Optional.of(watched));
    }

    private static Pipeline.Instance instance(
            Cluster cluster, String bootstrapServers, int number, Work work, Routes routes) {
        Map<String, String> clientConfig = new TreeMap<>(cluster.clientConfig());
        clientConfig.put("bootstrap.servers", bootstrapServers);
        return new Pipeline.Instance(
                number, bootstrapServers, work.input(), work.output(), work.group(), clientConfig, routes);
    }

    @Override
    public void start() {
        watched.ifPresentOrElse(instance -> instance.start(pipeline::start), pipeline::start);
    }

    @Override
    public void stop() {
        watched.ifPresentOrElse(instance -> instance.end(pipeline::stop), pipeline::stop);
    }

    @Override
    public void kill() {
        watched.ifPresentOrElse(instance -> instance.end(pipeline::kill), pipeline::kill);
    }

    @Override
    public boolean isProcess() {
        return pipeline.isProcess();
    }

    @Override
    public boolean hasEnded() {
        return pipeline.hasEnded();
    }

    @Override
    public void expectCrashes() {
        if (pipeline instanceof ProcessPipeline process) {
            process.leaveRestartsToCaller();
        }
    }

    @Override
    public String lastOutput() {
        return pipeline instanceof ProcessPipeline process ? process.lastOutput() : "";
    }

    @Override
    public Optional<Crash> crash() {
        return pipeline instanceof ProcessPipeline process ? process.crash() : Optional.empty();
    }

    @Override
    public void requireRunning() {
        if (pipeline instanceof ProcessPipeline process) {
            process.requireRunning();
        }
    }
}
