package io.tidemark.spring;

import io.tidemark.Cluster;
import io.tidemark.ClusterWork;
import io.tidemark.clients.LocalClients;
import io.tidemark.clients.LocalClients.SendBuffer;
import io.tidemark.clients.ProducerBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Shows assertions the clients of an application context. */
record ContextClients(ConfigurableApplicationContext context) implements LocalClients.Application {
    static void announceTo(Cluster cluster, ConfigurableApplicationContext context) {
        ClusterWork.localClients(cluster).add(new ContextClients(context));
    }

    /** MBeans are not enough: cached contexts give their producers the same id, and JMX shows only one of them. */
    @Override
    public List<SendBuffer> buffers() {
        List<SendBuffer> buffers = new ArrayList<>();
        for (Object factory : beansOf("org.springframework.kafka.core.ProducerFactory")) {
            if (ByName.field(factory, "producer") instanceof Producer<?, ?> producer) {
                buffers.add(new ProducerBuffer(producer).get());
            }
        }
        return buffers;
    }

    private Collection<?> beansOf(String className) {
        return context.isActive() && ByName.isPresent(className)
                ? context.getBeansOfType(
                                ClassUtils.resolveClassName(className, ByName.class.getClassLoader()), false, false)
                        .values()
                : List.of();
    }
}
