package io.tidemark.registry;

import io.tidemark.ServiceFault;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.registry.internal.http.Denial;
import io.tidemark.registry.internal.http.HttpFault;
import io.tidemark.registry.internal.http.RegistryServer;
import io.tidemark.registry.internal.store.Registration;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.internal.store.SubjectName;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The faults of a schema registry. Serdes cache schemas, so a fault of requests only affects a client that meets a
 * schema for the first time. {@code Chaos} fails the test if no request has triggered it.
 *
 * <pre>{@code
 * chaos.service(SchemaRegistry.class).answer500();
 * }</pre>
 */
@ApiStatus.Stable
public final class RegistryFaults {
    private final RegistryServer server;
    private final SchemaStore store;
    private final Consumer<ServiceFault> listener;

    RegistryFaults(RegistryServer server, SchemaStore store, Consumer<ServiceFault> listener) {
        this.server = server;
        this.store = store;
        this.listener = listener;
    }

    /**
     * Delays each request. Waiting requests continue when the fault is healed.
     *
     * @throws IllegalArgumentException if the delay is less than a millisecond
     */
    public ServiceFault slow(Duration delay) {
        long delayMs = Deadline.capped(delay).toMillis();
        if (delayMs < 1) {
            throw new IllegalArgumentException(
                    "The delay of the schema registry is [" + delay + "]; expected at least 1 ms");
        }
        CountDownLatch healed = new CountDownLatch(1);
        return declare(
                "delays requests by " + delayMs + " ms",
                () -> healed.await(delayMs, TimeUnit.MILLISECONDS),
                healed::countDown);
    }

    /** Closes each connection without a response, as a load balancer without a server does. The port stays bound. */
    public ServiceFault away() {
        return declare(
                "is away",
                () -> {
                    throw new IOException("The schema registry is away");
                },
                () -> {});
    }

    /** Answers each request with the HTTP status 500 and the code 50001, without handling it. */
    public ServiceFault answer500() {
        return answer(RegistryError.STORE_FAILED);
    }

    /** Answers each request with the HTTP status and code 401, as if its login were wrong. */
    public ServiceFault answer401() {
        return deny(401, () -> Denial.unauthorized("Unauthorized: the test has injected this error"));
    }

    /** Answers each request with the HTTP status 403 and the code 40301, as if its user lacked the right. */
    public ServiceFault answer403() {
        return deny(403, () -> Denial.forbidden("Forbidden: the test has injected this error"));
    }

    private ServiceFault deny(int status, Supplier<Denial> denial) {
        return declare(
                "answers with status " + status,
                () -> {
                    throw denial.get();
                },
                () -> {});
    }

    /** Answers each request with an error, without handling it. */
    public ServiceFault answer(RegistryError error) {
        return declare(
                "answers with error " + error.code(),
                () -> {
                    throw error.exception("The test has injected the error " + error);
                },
                () -> {});
    }

    /**
     * Adds a version to a subject, compatible or not, as another team might. Healing soft-deletes it, so records with
     * its id can still be read.
     *
     * @throws IllegalArgumentException if the subject already has this schema
     * @throws io.tidemark.registry.schema.RegistryException if the subject does not exist, or the schema is invalid
     */
    public ServiceFault changeSubject(String subject, SchemaSource schema) {
        String name = SubjectName.of(subject).toString();
        List<SchemaVersion> before = store.state().existingVersions(name, false);
        SchemaVersion added = store.register(name, schema, Registration.FORCED).version();
        if (before.contains(added)) {
            throw new IllegalArgumentException(
                    "The schema changes nothing, because it is " + added + "; pass another one");
        }
        return announce(ServiceFault.immediate("gets " + added, () -> {
            if (store.state().versions(name, false).contains(added)) {
                store.deleteVersion(name, added.version(), false);
            }
        }));
    }

    private ServiceFault declare(String text, HttpFault effect, Runnable afterHeal) {
        AtomicLong triggerCount = new AtomicLong();
        HttpFault counted = () -> {
            triggerCount.incrementAndGet();
            effect.beforeRequest();
        };
        server.add(counted);
        return announce(ServiceFault.declared(text, triggerCount::get, () -> {
            server.remove(counted);
            afterHeal.run();
        }));
    }

    private ServiceFault announce(ServiceFault fault) {
        listener.accept(fault);
        return fault;
    }
}
