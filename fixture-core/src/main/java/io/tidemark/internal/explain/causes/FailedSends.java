package io.tidemark.internal.explain.causes;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;

/** Reads from JMX how many records a producer in this JVM has failed to send. */
final class FailedSends {
    private FailedSends() {}

    /** Returns 0 if the producer is in another JVM, is closed, or does not report to JMX. */
    static long of(String clientId) {
        try {
            ObjectName producer = new ObjectName("kafka.producer:type=producer-metrics,client-id=" + clientId);
            return ((Number) ManagementFactory.getPlatformMBeanServer().getAttribute(producer, "record-error-total"))
                    .longValue();
        } catch (JMException e) {
            return 0;
        }
    }
}
