package io.tidemark.dropin.internal.hooks;

import com.github.dockerjava.api.command.CreateContainerCmd;
import org.testcontainers.core.CreateContainerCmdModifier;

/** Installs the drop-in under a runner without a hook. The constructor of each container creates this service. */
public final class TestcontainersHook implements CreateContainerCmdModifier {
    public TestcontainersHook() {
        Installation.forTests();
        Installation.ofJUnit4();
    }

    @Override
    public CreateContainerCmd modify(CreateContainerCmd command) {
        return command;
    }
}
