package io.tidemark.connect;

import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.internal.content.secrets.Secrets;
import java.util.Map;

/** Runs workers with one connector as the instances of an application, behind the gateways of a verdict. */
record ConnectPipelines(Workers workers, String connector, Map<String, String> config) implements Pipeline.Factory {
    @Override
    public Pipeline create(Pipeline.Instance instance) {
        int number = instance.number();
        return new Pipeline() {
            @Override
            public void start() {
                Map<String, String> addresses = SinkAddresses.of(config, instance);
                workers.launch(number, instance.clientConfig(), addresses);
                workers.awaitStart(number);
                if (!workers.connectors().contains(connector)) {
                    createConnector(SinkAddresses.withVariables(config, addresses.keySet()));
                }
            }

            @Override
            public void stop() {
                workers.get(number).stop();
            }

            @Override
            public void kill() {
                workers.kill(number);
            }

            @Override
            public boolean isProcess() {
                return true;
            }
        };
    }

    /** Reports why a connector cannot start. The verdict would only say that its records are missing. */
    private void createConnector(Map<String, String> shared) {
        ConnectorState state = new ConnectorHandle(workers, connector)
                .configure(shared)
                .await(
                        "have a task",
                        seen -> !seen.tasks().isEmpty() || !seen.errors().isEmpty())
                .snapshot();
        if (!state.errors().isEmpty()) {
            throw new IllegalStateException(
                    "Expected the connector to start, but " + Secrets.UNKNOWN.hide(state.toString()));
        }
    }
}
