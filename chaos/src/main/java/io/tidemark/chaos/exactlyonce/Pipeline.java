package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.engine.instances.H2Server;
import io.tidemark.chaos.internal.engine.instances.Routes;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.proxy.sql.JdbcUrl;
import java.io.File;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A running instance of the application under test. It is started once and ended once. When the test restarts an
 * instance, it gets a new pipeline from the {@link Factory}.
 *
 * <pre>{@code
 * ExactlyOnce.on(cluster).from("orders").to("bills")
 *         .pipeline(2, instance -> Pipeline.of(() -> new Billing(instance.bootstrapServers(), instance.number())));
 * }</pre>
 */
@ApiStatus.Stable
public interface Pipeline {
    /** Starts the instance, which works in its own threads. */
    void start();

    /**
     * Shuts the instance down cleanly. On return it has finished or aborted its work and all its threads have ended.
     */
    void stop();

    /**
     * Ends an instance that was killed. Its connections are already cut, so nothing that it does now reaches the
     * cluster. On return all its threads have ended.
     */
    void kill();

    /**
     * Returns true if the instance is a separate process and {@link #kill} kills it like {@code kill -9}. Applications
     * that write to files, or to a service without {@link Instance#addressOf}, can be killed only this way.
     */
    default boolean isProcess() {
        return false;
    }

    /**
     * Returns true if the instance has stopped its work for good, although it was neither stopped nor killed. It is
     * then killed and started again, as after a failed health check. Called often, by any thread.
     *
     * <p>An instance has also ended if its process has exited, or if it has closed its consumers and they stay closed.
     * For an instance without a consumer, all its Kafka clients count, and it has also ended if an exception has ended
     * its last thread. A closed consumer may be a back-off, so the threads of the instance decide how long it has to
     * stay closed:
     *
     * <ul>
     *   <li>0.3 s, if the thread or task that polled has ended, and all other threads only wait for a task;
     *   <li>6 s, if that thread or task has ended, but another thread could replace it;
     *   <li>the time of {@link ExactlyOnce#patience}, if that thread is still in the application's code, or cannot be
     *       seen, as a virtual thread or one in another process cannot;
     *   <li>6 s, if an instance has already stayed at the same line of code for that whole time. All threads that
     *       cannot be seen count as being at one line.
     * </ul>
     *
     * <p>An instance must not end before the first fault, unless it is a batch job, which is restarted when there is
     * new input. It counts as one if it has committed its work, no exception has ended one of its threads, it has
     * logged no error since its last write or commit, and each other instance that has done some work ends too.
     */
    default boolean hasEnded() {
        return false;
    }

    /**
     * Returns a pipeline for an application that starts in its constructor and ends with {@code close()}. A killed
     * instance is closed too, after its connections were cut.
     */
    static Pipeline of(Supplier<? extends AutoCloseable> application) {
        return new CloseablePipeline(application);
    }

    /**
     * Returns a pipeline that runs a Java program as a separate process, with the class path of this JVM. The process
     * is stopped with SIGTERM and killed with SIGKILL. If it exits without either, it is restarted. Its output is
     * logged at DEBUG.
     *
     * <pre>{@code
     * ExactlyOnce.on(cluster).from("orders").toSink(() -> readLines(bills)).group("billing")
     *         .pipeline(2, instance -> Pipeline.process(
     *                 BillingMain.class, instance.bootstrapServers(), instance.group(), bills.toString()));
     * }</pre>
     *
     * @param mainClass a class with {@code public static void main(String[])}
     * @param arguments the arguments of the program
     */
    static Pipeline process(Class<?> mainClass, String... arguments) {
        return ProcessPipeline.ofMainClass(mainClass, List.of(arguments));
    }

    /**
     * Returns a pipeline that runs a command line, which must stay in the foreground. If it exits by itself, it is
     * restarted. Its output is logged at DEBUG.
     *
     * <p>A kill sends SIGKILL to the program and to all processes that it has started. A stop sends SIGTERM to the
     * program, and to each of these processes when its parent has exited. Windows has no SIGTERM, so a stop is a kill
     * there. What a daemon starts for the program, as for {@code docker run}, is not killed.
     *
     * <pre>{@code
     * instance -> Pipeline.command("node", "billing.js", instance.bootstrapServers())
     * }</pre>
     *
     * <p>A stop waits up to 30 seconds for the program to exit. On macOS and Windows, a background process can be
     * missed if its parent exits within 250 ms of starting it.
     *
     * @param command a program, as a path or a name on the PATH, and its arguments. No shell reads them
     */
    static Pipeline command(String... command) {
        return command(Map.of(), command);
    }

    /**
     * Returns a pipeline like {@link #command(String...)}, with environment variables in addition to those of this JVM.
     *
     * <pre>{@code
     * instance -> Pipeline.command(Map.of("KAFKA_BOOTSTRAP_SERVERS", instance.bootstrapServers()), "npm", "start")
     * }</pre>
     */
    static Pipeline command(Map<String, String> environment, String... command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        if (File.separatorChar != '/') {
            // On Windows, PATH replaces the inherited Path.
            environment.keySet().forEach(name -> builder.environment().keySet().removeIf(name::equalsIgnoreCase));
        }
        builder.environment().putAll(environment);
        return command(builder);
    }

    /**
     * Returns a pipeline like {@link #command(String...)}, with the command line, the environment and the working
     * directory that a builder has now. Its redirects are ignored.
     */
    static Pipeline command(ProcessBuilder builder) {
        return ProcessPipeline.ofCommand(builder);
    }

    /**
     * The configuration of an instance. Immutable.
     *
     * <h2>Connections past the proxy</h2>
     *
     * <p>Tidemark watches the sockets of the JVM for writes of the application that bypass these addresses. The watch
     * adds about 30 ms to each replay, and begins with each test that may be replayed. The thread of a write decides
     * whether it is the application's:
     *
     * <ul>
     *   <li>A thread that an instance has started always counts.
     *   <li>A thread that runs a test, or answers callers as a stub does, never counts. Its writes do not affect
     *       whether other threads count.
     *   <li>Any other thread, such as that of a shared pool or a static HTTP client, counts if its writes to that
     *       server follow the input so closely and so often that the chance of a coincidence is below 1 in 10,000.
     *   <li>A pool that runs a task with code of your project counts at once, unless that server also gets data while
     *       the application has no input. If tests run in parallel, the chance of a coincidence must also be below 1 in
     *       100.
     * </ul>
     *
     * <p>The test's own code uses the real address of a routed service too. So at that address, the last two rules
     * count only tasks with code of your project, and none if such a task writes there before the first input, as one
     * of {@code beforeEachInput} or of a reader does. They leave out the threads that callbacks and stubs start. They
     * also leave out the run of the test method, so such a write shows only in the first replay, which has then
     * repeated it once. If a stub hands its writes to a pool that it has not started, they look like those of the
     * application, so name that connection.
     *
     * <p>Likewise, a test that runs at the same time uses the services that it routes. If your application does not
     * route such a service, only the rule of 1 in 10,000 applies to a shared thread while the other test's method runs,
     * or one of its instances starts or ends. Several replays may have repeated such a write before they end.
     *
     * <p>If tests run in parallel, or if only a library's code sends the data, the last two rules can miss a shared
     * thread: a rare write gives too little evidence, and so does a verdict with a few quick trials.
     *
     * <p>The watch uses the JDK's Flight Recorder. If that is unavailable, a verdict asks an open question, and replays
     * are refused. The watch does not see Netty's native transports, so a verdict also asks if an instance has such a
     * transport and a service whose address could not be replaced.
     */
    final class Instance {
        private final int number;
        private final String bootstrapServers;
        private final String input;
        private final String output;
        private final String group;
        private final Map<String, String> clientConfig;
        final Routes routes;

        /**
         * Creates an instance for a pipeline that the test starts itself. It reaches all services at their real
         * addresses.
         */
        public Instance(
                int number,
                String bootstrapServers,
                String input,
                String output,
                String group,
                Map<String, String> clientConfig) {
            this(number, bootstrapServers, input, output, group, clientConfig, Routes.DIRECT);
        }

        Instance(
                int number,
                String bootstrapServers,
                String input,
                String output,
                String group,
                Map<String, String> clientConfig,
                Routes routes) {
            this.number = number;
            this.bootstrapServers = bootstrapServers;
            this.input = input;
            this.output = output;
            this.group = group;
            this.clientConfig = Collections.unmodifiableMap(new TreeMap<>(clientConfig));
            this.routes = routes;
        }

        /** Returns the number of the instance, from 0. It stays the same after a restart. */
        public int number() {
            return number;
        }

        /**
         * Returns the address for all Kafka clients of the instance, which is different after each start. A kill cuts
         * only the connections to this address, and to those from {@link #addressOf}.
         */
        public String bootstrapServers() {
            return bootstrapServers;
        }

        /** Returns the topic to read. */
        public String input() {
            return input;
        }

        /** Returns the topic to write; empty if the application writes to a sink. */
        public String output() {
            return output;
        }

        /** Returns the consumer group; empty if the test sets none. */
        public String group() {
            return group;
        }

        /**
         * Returns the settings with which the clients of the instance connect: {@link #bootstrapServers()} and, in a
         * cluster with security, the login of its first user.
         */
        public Map<String, String> clientConfig() {
            return clientConfig;
        }

        /**
         * Returns the address that the instance must use in place of the real one of a TCP service. Each request to it
         * is then a point at which the instance can be killed, and a kill cuts these connections too. Thread-safe.
         *
         * <p>The proxy recognizes PostgreSQL, MySQL, MariaDB, H2 2.x, Redis (RESP2 and RESP3) and HTTP/1.1 by the first
         * bytes of a connection. In these protocols:
         *
         * <ul>
         *   <li>Logins, pings and the health checks of connection pools do not count as requests.
         *   <li>The name of a request has no values, so statements that differ only in their values, in the number of
         *       equal rows or in the length of an {@code IN} list are one step. A part of an HTTP path that looks like
         *       a word is kept, so {@code /users/alice} and {@code /users/bob} are two steps. The {@code EXEC} of Redis
         *       is named {@code COMMIT}.
         *   <li>A request counts as a write unless it certainly only reads. So an HTTP {@code GET} is a write, and so
         *       is a {@code SELECT} that calls a function which is not a known built-in. The proxy does not see a
         *       function that is called inside a view.
         *   <li>A request that gets an injected error is not executed, and a commit that gets one has rolled back.
         *       After another error, PostgreSQL aborts the open transaction, Redis discards it at {@code EXEC}, and H2,
         *       MySQL and MariaDB continue it. Rollbacks, savepoints, {@code XA} statements and {@code WATCH} never get
         *       an error.
         * </ul>
         *
         * <p>The proxy cannot read TLS, compressed MySQL, a Redis connection after {@code SUBSCRIBE}, WebSocket, HTTP/2
         * or any other protocol. It removes a client's offer to upgrade to HTTP/2, to keep the connection readable. On
         * an unreadable connection, all that a client sends between two answers counts as one request, even a login,
         * and a TLS session ticket may be mistaken for the first answer. The requests that one input record causes are
         * then the steps, 64 at most.
         *
         * <p>A kill resets these connections and all new ones. It also interrupts the threads of the instance that wait
         * in the {@code getConnection} of a pool.
         *
         * @param name the name of the service in findings, for example {@code ledger-db}
         */
        public InetSocketAddress addressOf(String name, String host, int port) {
            if (name.isBlank() || host.isBlank() || port < 1 || port > 65_535) {
                throw new IllegalArgumentException(
                        "A service needs a name, a host and a port from 1 to 65535, but got [" + name + "] at [" + host
                                + ":" + port + "]");
            }
            return routes.addressOf(name, host, port);
        }

        /**
         * Returns a JDBC or R2DBC URL with the address from {@link #addressOf} in place of the real one.
         *
         * <pre>{@code
         * new Ledger(instance.bootstrapServers(), instance.jdbcUrl("ledger-db", postgres.getJdbcUrl()));
         * }</pre>
         *
         * <p>It understands the URLs of PostgreSQL, MySQL, MariaDB, SQL Server, Oracle and H2, and any other URL with
         * {@code //host:port}. It refuses a URL from which the driver has to look the address up: a TNS alias, a named
         * instance without a port, a service file or a DNS SRV record. It also refuses a Unix socket. With
         * {@code sslmode=verify-full}, the host name of the database has to resolve to 127.0.0.1.
         *
         * <p>{@link ExactlyOnce#verify} also accepts the URL of an embedded H2 database. It serves that database over
         * TCP until the run ends, and one in memory keeps its data until the JVM ends. So does a replay. A test with
         * {@link TestedApplication} and without faults gets that URL back as it is.
         *
         * <p>A replay saves the database, and undoes its changes. It logs in with the URL, or with a
         * {@code ReplayedStore}.
         *
         * @throws IllegalArgumentException if the URL has no host, like that of another embedded database
         */
        public String jdbcUrl(String name, String url) {
            String served = routes.scope()
                    .filter(RunScope::findsServices)
                    .map(scope -> H2Server.serve(scope, H2Server.lasting(url)))
                    .orElse(url);
            String rerouted = routes.acceptsEmbedded() && H2Server.isEmbedded(url)
                    ? url
                    : JdbcUrl.rerouted(name, served, (host, port) -> addressOf(name, host, port));
            routes.onDatabase(name, rerouted, null, null);
            return routes.avoidsTls(name) ? JdbcUrl.withoutOptionalTls(rerouted) : rerouted;
        }

        /** Returns all but the login, which contains a password. */
        @Override
        public String toString() {
            return "instance " + number + " of [" + group + "] at " + bootstrapServers;
        }
    }

    /** Creates the pipeline for each start of an instance. */
    @FunctionalInterface
    interface Factory {
        /** Returns a new pipeline, not started yet. */
        Pipeline create(Instance instance);
    }
}
