package io.tidemark.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.frameworks.TestApplication;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;

class ReplayedContextTest {
    private final GenericApplicationContext context = new GenericApplicationContext();
    private final List<String> events = new ArrayList<>();
    private final List<Runnable> atEnd = new ArrayList<>();

    private void record() {
        context.registerBean("pool", AutoCloseable.class, () -> () -> events.add("pool closed"));
        context.refresh();
        new ReplayedContext(getClass(), context).addStoresTo(new TestApplication.Stores() {
            @Override
            public boolean isEmpty() {
                return true;
            }

            @Override
            public void addDatabase(String name, String url, @Nullable String user, @Nullable String password) {}

            @Override
            public void addRedis(String name, InetSocketAddress address, String user, String password, int database) {}

            @Override
            public void awaitRestore() {
                events.add("restored");
            }

            @Override
            public void atEnd(Runnable action) {
                atEnd.add(action);
            }

            @Override
            public RuntimeException refusal(String reason) {
                return new IllegalStateException(reason);
            }
        });
    }

    @Test
    void poolIsClosedOnlyAfterTheStoresAreRestored() {
        record();

        context.close();

        assertThat(events).containsExactly("restored", "pool closed");
    }

    @Test
    void contextForgetsTheStoresOfATestThatHasEnded() {
        record();
        atEnd.forEach(Runnable::run);

        context.close();

        assertThat(events).containsExactly("pool closed");
    }
}
