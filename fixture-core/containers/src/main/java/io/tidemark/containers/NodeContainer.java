package io.tidemark.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.WaitContainerResultCallback;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.nodes.backends.process.NodeProcess;
import io.tidemark.internal.nodes.backends.process.ProcessOutput;
import io.tidemark.internal.support.failures.CauseChain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.output.OutputFrame;

/**
 * The container of one run of a node. A restart has a new container, with the same ports and the same data. The
 * container is removed when its program has ended.
 */
final class NodeContainer implements NodeProcess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeContainer.class);
    private static final long OUTPUT_SECONDS = 5;

    private final String name;
    private final ContainerRecipe recipe;
    private final NodeSpec spec;
    private final NodeRoutes routes;
    private final PublishedPorts ports;
    private final ProcessOutput output = new ProcessOutput();
    private final CompletableFuture<Void> outputEnd = new CompletableFuture<>();
    /** Complete when the container runs, or has failed to start. */
    private final CompletableFuture<Void> launched = new CompletableFuture<>();

    private final CompletableFuture<Void> exit = new CompletableFuture<>();
    private volatile @Nullable GenericContainer<?> container;
    private volatile boolean isKilled;
    private volatile boolean isRunning;
    private volatile String end = "has not started";

    NodeContainer(ContainerRecipe recipe, NodeRoutes routes) {
        this.name = recipe.name();
        this.recipe = recipe;
        this.spec = recipe.spec();
        this.routes = routes;
        try {
            this.ports = new PublishedPorts(spec.ports());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot reserve a port to control " + name, e);
        }
    }

    /** Starts the container on a thread of its own, which then waits for its end. */
    void launch(byte[] setup, Consumer<String> lineListener) {
        Thread thread = new Thread(() -> run(setup, lineListener), "container of " + name);
        thread.setDaemon(true);
        thread.start();
    }

    private void run(byte[] setup, Consumer<String> lineListener) {
        try {
            GenericContainer<?> started =
                    recipe.prepare(setup, ports).withLogConsumer(frame -> onOutput(frame, lineListener));
            container = started;
            started.start();
            if (isKilled) {
                // The test may have stopped waiting for it.
                throw new IllegalStateException("It was killed during its start");
            }
            ports.open(started);
            routes.open(spec.nodeId(), spec.ports(), addressOf(started));
            isRunning = true;
            launched.complete(null);
            int code = started.getDockerClient()
                    .waitContainerCmd(started.getContainerId())
                    .exec(new WaitContainerResultCallback())
                    .awaitStatusCode();
            end = "exited unexpectedly with code " + code;
            isRunning = false;
            outputEnd.completeOnTimeout(null, OUTPUT_SECONDS, TimeUnit.SECONDS).join();
        } catch (IOException | RuntimeException | LinkageError e) {
            end = "did not start from the image [" + recipe.options().image() + "]: "
                    + ports.explain(CauseChain.rootOf(e).toString());
            LOG.debug("The container of {} {}", name, end, e);
        } finally {
            isRunning = false;
            launched.complete(null);
            try {
                remove();
            } finally {
                exit.complete(null);
            }
        }
    }

    private static String addressOf(GenericContainer<?> started) {
        return started.getCurrentContainerInfo().getNetworkSettings().getNetworks().values().stream()
                .map(network -> network.getIpAddress())
                .filter(address -> address != null && !address.isEmpty())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The engine has given it no address in a network"));
    }

    private void onOutput(OutputFrame frame, Consumer<String> lineListener) {
        if (frame.getType() == OutputFrame.OutputType.END) {
            outputEnd.complete(null);
            return;
        }
        String line = frame.getUtf8StringWithoutLineEnding();
        output.add(line);
        lineListener.accept(line);
    }

    private void remove() {
        try (ports) {
            routes.close(spec.nodeId(), spec.ports());
            GenericContainer<?> ended = container;
            if (ended != null) {
                ended.stop();
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot remove the container of {}", name, e);
        }
        try {
            recipe.deleteSetup();
        } catch (IOException e) {
            LOG.warn("Cannot delete the setup of {}", name, e);
        }
    }

    @Override
    public Socket connect(int port) throws IOException {
        launched.join();
        if (!isRunning) {
            throw new IOException(describeExit());
        }
        try {
            return ports.connect(port, () -> !isRunning);
        } catch (IOException e) {
            throw isRunning ? e : new IOException(describeExit(), e);
        }
    }

    @Override
    public CompletableFuture<?> exit() {
        return exit;
    }

    @Override
    public String describeExit() {
        return output.appendTo("The container of " + name + " " + end);
    }

    @Override
    public void kill() {
        isKilled = true;
        NodeProcess.awaitEnd(launched, "the container of " + name + " to start, so that it can be killed");
        control((client, id) -> client.killContainerCmd(id).exec());
        NodeProcess.awaitEnd(exit, "the killed container of " + name + " to be removed");
    }

    @Override
    public void pause() {
        control((client, id) -> client.pauseContainerCmd(id).exec());
    }

    @Override
    public void resume() {
        control((client, id) -> client.unpauseContainerCmd(id).exec());
    }

    @FunctionalInterface
    private interface Signal {
        void send(DockerClient client, String containerId);
    }

    private void control(Signal signal) {
        GenericContainer<?> running = container;
        if (running != null && running.getContainerId() != null) {
            try {
                signal.send(running.getDockerClient(), running.getContainerId());
            } catch (NotFoundException | ConflictException e) {
                LOG.debug("The container of {} has already ended", name, e);
            }
        }
    }
}
