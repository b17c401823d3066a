package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.killtests.Deployment;
import java.util.List;
import java.util.Map;

/**
 * Starts the application under test, so that the fixture can start it again after a kill. A test gets it as a parameter.
 *
 * <pre>{@code
 * @KillEverywhere(client = "billing")
 * void ordersAreBilled(Cluster cluster, Producer<String, String> orders, TestedApplication application) {
 *     orders.send(new ProducerRecord<>("orders", "order-0"));
 *     application.start(servers -> new Billing(servers));
 *     assertThat(cluster.topic("bills")).eventually().hasValues("order-0 is billed");
 * }
 * }</pre>
 *
 * <p>In a test with a plain {@code @Test}, the application is started once, and again for each replay of {@code @Replay}. In all tests it is closed at the end.
 * Thread-safe.
 */
@ApiStatus.Stable
public final class TestedApplication implements AutoCloseable {
    private final Cluster cluster;
    private final Deployment deployment;
    private final RunScope scope;
    private final StartedPipelines started;

    private TestedApplication(Cluster cluster) {
        this.cluster = cluster;
        this.deployment = new Deployment(cluster);
        this.scope = new RunScope(cluster, false);
        this.started = new StartedPipelines(scope, deployment);
    }

    /**
     * Returns the application among the arguments of a test method.
     *
     * @throws IllegalArgumentException if there is none
     */
    static Deployment in(List<?> arguments) {
        return arguments.stream()
                .filter(TestedApplication.class::isInstance)
                .map(application -> ((TestedApplication) application).deployment)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The test method has no parameter of type "
                        + TestedApplication.class.getName() + ", so its application cannot be killed and started again."
                        + " Add it, and start the application with application.start(servers -> ...)"));
    }

    /** Starts an application. Called once by each start, also by those after a kill. */
    @FunctionalInterface
    public interface Start {
        /**
         * Starts the application and returns it. Its {@code close()} stops it and closes its clients.
         *
         * @param bootstrapServers the address for all Kafka clients of the application, another one for each start
         */
        AutoCloseable at(String bootstrapServers) throws Exception;
    }

    /** Returns an application on a cluster, not started yet. */
    public static TestedApplication on(Cluster cluster) {
        return new TestedApplication(cluster);
    }

    /**
     * Starts an application that runs in the JVM of the test. A kill cuts its connections, so that nothing that it does
     * while it is closed reaches the cluster. To cut a database too, use {@link #startPipeline} and
     * {@link Pipeline.Instance#jdbcUrl}.
     *
     * <pre>{@code
     * application.start(servers -> SpringApplication.run(
     *         BillingApplication.class, "--spring.kafka.bootstrap-servers=" + servers));
     * }</pre>
     *
     * <p>Each call starts one more instance.
     *
     * @param start creates a new application with new clients each time that it is called
     */
    public TestedApplication start(Start start) {
        return startPipeline(new InThisJvm(start));
    }

    /** Equal for the same function, by which a replay knows that two tests start the same application. */
    private record InThisJvm(Start start) implements Pipeline.Factory {
        @Override
        public Pipeline create(Pipeline.Instance instance) {
            return Pipeline.of(() -> started(start, instance.bootstrapServers()));
        }
    }

    private static AutoCloseable started(Start start, String bootstrapServers) {
        try {
            return start.at(bootstrapServers);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("The application did not start", e);
        }
    }

    /**
     * Starts an application that is described by a {@link Pipeline}, for example in a process of its own. A kill ends
     * such a process like {@code kill -9}.
     *
     * <pre>{@code
     * application.startPipeline(instance -> Pipeline.process(BillingMain.class, instance.bootstrapServers()));
     * }</pre>
     */
    public TestedApplication startPipeline(Pipeline.Factory factory) {
        deployment.start(
                PipelineProgram.factory(scope, PipelineProgram.Work.UNKNOWN, new DatabaseLogins(Map.of()), factory),
                number -> started.add(number, factory));
        return this;
    }

    /** Returns the cluster of this run. */
    public Cluster cluster() {
        return cluster;
    }

    /** Stops all instances cleanly, the newest first. Calling it again has no effect. */
    @Override
    public void close() {
        try (scope;
                started) {
            deployment.close();
        }
    }
}
