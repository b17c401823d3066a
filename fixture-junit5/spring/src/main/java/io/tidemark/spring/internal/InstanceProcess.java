package io.tidemark.spring.internal;

import io.tidemark.DivertedAddress;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.internal.frameworks.InstanceContext;
import io.tidemark.chaos.internal.frameworks.SharedRun;
import java.util.Optional;
import org.springframework.context.ConfigurableApplicationContext;

/** Does for one start of an instance what a process of its own would: it can exit, and its end closes its clients. Thread-safe. */
public final class InstanceProcess {
    public final InstanceExit exit = new InstanceExit();

    private final String gateway;
    private final Optional<SharedRun> run;
    private final boolean isReplayed;
    private final LeftClients clients;

    private record Diversion(DivertedAddress address) implements SharedRun.Part {
        @Override
        public void close() {
            address.close();
        }
    }

    private record AtEndOfRun(Runnable action) implements SharedRun.Part {
        @Override
        public void close() {
            action.run();
        }
    }

    public InstanceProcess(Pipeline.Instance instance, boolean isReplayed) {
        this.gateway = instance.bootstrapServers();
        this.run = InstanceContext.of(instance).run();
        this.isReplayed = isReplayed;
        this.clients = new LeftClients(gateway);
    }

    public void watch(ConfigurableApplicationContext context) {
        context.getBeanFactory().addBeanPostProcessor(new ExitCalls());
        // Without a gateway, the clients of the instance have the same address as those of the test.
        if (run.isPresent()) {
            context.getBeanFactory().addBeanPostProcessor(clients);
        }
    }

    /** Runs code of the application. */
    public void run(Runnable code) {
        if (isReplayed && run.isPresent()) {
            SharedRun scope = run.get();
            scope.part(Diversion.class, "", () -> new Diversion(new DivertedAddress(scope.cluster())))
                    .address()
                    .run(gateway, () -> exit.run(code));
        } else {
            exit.run(code);
        }
    }

    /** @param closing closes the context */
    public void end(boolean isKilled, Runnable closing) {
        exit.onEnding();
        try {
            run(closing);
        } finally {
            Runnable closeClients = clients.take();
            if (isKilled || isReplayed) {
                closeClients.run();
            } else {
                // The gateway stays open, so a later start may go on with a client that a static field has kept.
                run.ifPresent(scope -> scope.part(AtEndOfRun.class, closeClients, () -> new AtEndOfRun(closeClients)));
            }
        }
    }
}
