package io.tidemark.dropin.internal.hooks;

import io.quarkus.test.common.DevServicesContext;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.tidemark.dropin.internal.fixtures.DevService;
import java.util.Map;

/** A test resource of each Quarkus application. It starts the cluster of the Dev Service before other resources need it. */
public final class QuarkusResourceHook implements QuarkusTestResourceLifecycleManager, DevServicesContext.ContextAware {
    /** Quarkus compares two orders by their difference, which must not overflow. */
    private static final int FAR = Integer.MAX_VALUE / 2;

    /** The tests have their own copies of the fixtures, for example of the companion's container. */
    public QuarkusResourceHook() {
        Installation.forTests();
    }

    @Override
    public int order() {
        return -FAR;
    }

    @Override
    public void setIntegrationTestContext(DevServicesContext context) {
        DevService.start(context.devServicesProperties());
    }

    /** Returns no address, because that would override one from another resource. */
    @Override
    public Map<String, String> start() {
        return Map.of();
    }

    @Override
    public void stop() {}

    /** Stops the cluster. It is a second resource, because Quarkus stops resources in the order of their start. */
    public static final class Last implements QuarkusTestResourceLifecycleManager {
        @Override
        public int order() {
            return FAR;
        }

        @Override
        public Map<String, String> start() {
            return Map.of();
        }

        @Override
        public void stop() {
            DevService.stop();
        }
    }
}
