package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.journal.NodeLog;
import java.util.concurrent.Callable;

/** Calls a plugin, and turns whatever it throws into an exception that names it and does not halt the node. */
final class PluginCalls {
    private static final NodeLog LOG = NodeLog.of(PluginCalls.class);

    private PluginCalls() {}

    static <T> T call(Object plugin, Callable<T> work) {
        try {
            return work.call();
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            throw failed(plugin, e);
        }
    }

    static IllegalStateException failed(Object plugin, Throwable cause) {
        reportIfError(plugin, cause);
        return new IllegalStateException("The plugin " + plugin.getClass().getName() + " failed: " + cause, cause);
    }

    /**
     * Tells the test of an {@link Error}, such as a failed assertion. An exception may be the plugin's answer: as in Kafka, it reaches
     * the client. The journal, which also has the lines of nodes in other processes, knows these by the name of this class.
     */
    static void reportIfError(Object plugin, Throwable cause) {
        if (cause instanceof Error) {
            LOG.error("{} has thrown", plugin.getClass().getName(), cause);
        }
    }
}
