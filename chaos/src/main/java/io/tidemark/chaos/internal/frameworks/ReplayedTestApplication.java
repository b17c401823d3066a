package io.tidemark.chaos.internal.frameworks;

import io.tidemark.chaos.exactlyonce.PipelineAccess;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import io.tidemark.chaos.internal.replay.ReplayedApplication;
import io.tidemark.chaos.internal.replay.loop.CannotReplay;
import io.tidemark.chaos.internal.stores.LastRestore;
import io.tidemark.chaos.internal.stores.SavedStores;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The application of a framework, in the terms of the replay. */
record ReplayedTestApplication(TestApplication application) implements ReplayedApplication {
    @Override
    public Object identity() {
        return application.identity();
    }

    @Override
    public void addStoresTo(SavedStores stores) {
        application.addStoresTo(new Saved(stores));
    }

    @Override
    public void pause(RunScope scope) {
        application.pause(new SharedRun(scope));
    }

    @Override
    public boolean resumes() {
        return true;
    }

    @Override
    public List<Program.Factory> factories(RunScope scope, DatabaseLogins logins) {
        return List.of(PipelineAccess.programsOf(application.pipelines(), scope, logins));
    }

    private record Saved(SavedStores stores) implements TestApplication.Stores {
        @Override
        public boolean isEmpty() {
            return stores.names().isEmpty();
        }

        @Override
        public void addDatabase(String name, String url, @Nullable String user, @Nullable String password) {
            stores.addDatabase(name, DatabaseLogins.byUrl(url, user, password));
        }

        @Override
        public void addRedis(String name, InetSocketAddress address, String user, String password, int database) {
            stores.addRedis(name, address, new RedisLogin(user, password, database));
        }

        @Override
        public void awaitRestore() {
            LastRestore.awaitEnd(stores);
        }

        @Override
        public void atEnd(Runnable action) {
            stores.atClose(action);
        }

        @Override
        public RuntimeException refusal(String reason) {
            return new CannotReplay(reason);
        }
    }
}
