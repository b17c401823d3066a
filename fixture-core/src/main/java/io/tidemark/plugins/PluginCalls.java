package io.tidemark.plugins;

import java.util.concurrent.Callable;

/** Calls a plugin, and turns whatever it throws into an exception that names it and does not halt the node. */
final class PluginCalls {
    private PluginCalls() {}

    static <T> T call(Object plugin, Callable<T> work) {
        try {
            return work.call();
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            throw failed(plugin, e);
        }
    }

    static IllegalStateException failed(Object plugin, Throwable cause) {
        return new IllegalStateException("The plugin " + plugin.getClass().getName() + " failed: " + cause, cause);
    }
}
