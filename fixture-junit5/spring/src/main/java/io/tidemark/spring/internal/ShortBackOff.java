package io.tidemark.spring.internal;

import io.tidemark.chaos.internal.frameworks.InstanceContext;
import io.tidemark.chaos.internal.frameworks.InstanceContext.RetryPauses;
import java.util.Set;
import org.springframework.kafka.support.ExponentialBackOffWithMaxRetries;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.BackOffExecution;
import org.springframework.util.backoff.ExponentialBackOff;
import org.springframework.util.backoff.FixedBackOff;

/** A back-off with the same number of attempts, whose pauses an outage may shorten. */
record ShortBackOff(BackOff intended, RetryPauses shortened) implements BackOff {
    /** These read no clock. */
    private static final Set<Class<?>> KNOWN =
            Set.of(FixedBackOff.class, ExponentialBackOff.class, ExponentialBackOffWithMaxRetries.class);

    private static final String FIELD = "backOff";

    /** Replaces the back-off of the object at a path of fields. If this version of Spring has none there, the pauses stay. */
    static void install(Object container, String path, RetryPauses shortened) {
        Object retrier = ByName.fieldAt(container, path.split("\\."));
        if (retrier == null || !(ByName.field(retrier, FIELD) instanceof BackOff found)) {
            return;
        }
        BackOff intended = found instanceof ShortBackOff shared ? shared.intended : found;
        // Another handler pauses the container, and needs its thread to go on polling.
        Object handler = ByName.field(retrier, "backOffHandler");
        if (KNOWN.contains(intended.getClass())
                && (handler == null || handler.getClass().getName().endsWith("DefaultBackOffHandler"))) {
            ByName.setField(retrier, FIELD, new ShortBackOff(intended, shortened));
        }
    }

    @Override
    public BackOffExecution start() {
        BackOffExecution pauses = intended.start();
        InstanceContext.Retry retry = shortened.retry();
        return new BackOffExecution() {
            private long nextMs = pauses.nextBackOff();

            @Override
            public long nextBackOff() {
                long intendedMs = nextMs;
                if (intendedMs == STOP) {
                    return STOP;
                }
                nextMs = pauses.nextBackOff();
                return retry.pauseMs(intendedMs, nextMs == STOP);
            }

            @Override
            public String toString() {
                return pauses.toString();
            }
        };
    }
}
