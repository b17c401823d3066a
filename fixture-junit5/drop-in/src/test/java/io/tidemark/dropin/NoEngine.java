package io.tidemark.dropin;

import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/** Testcontainers creates this service before it looks for an engine. So no test here can use one, even if one runs. */
public final class NoEngine extends DockerClientProviderStrategy {
    public NoEngine() {
        throw new AssertionError("A test has asked for a container engine");
    }

    @Override
    public String getDescription() {
        return "no engine";
    }

    @Override
    public TransportConfig getTransportConfig() {
        throw new AssertionError();
    }
}
