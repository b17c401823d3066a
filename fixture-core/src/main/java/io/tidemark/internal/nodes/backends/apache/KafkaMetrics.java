package io.tidemark.internal.nodes.backends.apache;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.tidemark.broker.types.Metric;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.management.Attribute;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.jspecify.annotations.Nullable;

/**
 * Reads the metrics of a process of Apache Kafka from its JMX beans: those that Tidemark's own nodes have too. Starts the
 * process's JMX agent when the metrics are first read. Thread-safe.
 */
final class KafkaMetrics implements Closeable {
    private static final List<String> BEANS = List.of(
            "kafka.server:type=ReplicaManager,*",
            "kafka.cluster:type=Partition,name=LastStableOffsetLag,*",
            "kafka.server:type=BrokerTopicMetrics,*",
            "kafka.server:type=FetchSessionCache,*",
            "kafka.log:type=LogFlushStats,*",
            "kafka.controller:type=KafkaController,*",
            "kafka.network:type=RequestMetrics,name=RequestsPerSec,*",
            "kafka.network:type=RequestMetrics,name=LocalTimeMs,*",
            "kafka.network:type=RequestMetrics,name=TotalTimeMs,*");

    private static final String[] ATTRIBUTES = {
        Metric.VALUE,
        Metric.COUNT,
        "Min",
        "Max",
        "Mean",
        "50thPercentile",
        "75thPercentile",
        "95thPercentile",
        "98thPercentile",
        "99thPercentile",
        "999thPercentile"
    };

    private final long pid;
    private @Nullable JMXConnector connector;

    KafkaMetrics(long pid) {
        this.pid = pid;
    }

    synchronized List<Metric> read() throws IOException {
        MBeanServerConnection beans = connect().getMBeanServerConnection();
        List<Metric> metrics = new ArrayList<>();
        try {
            for (String pattern : BEANS) {
                for (ObjectName bean : beans.queryNames(new ObjectName(pattern), null)) {
                    try {
                        metrics.add(read(beans, bean));
                    } catch (InstanceNotFoundException e) {
                        // Its topic or its replica was deleted after the query.
                    }
                }
            }
        } catch (JMException e) {
            throw new IOException("Cannot read the JMX beans of process " + pid, e);
        }
        return metrics;
    }

    private static Metric read(MBeanServerConnection beans, ObjectName bean) throws JMException, IOException {
        SortedMap<String, Double> values = new TreeMap<>();
        for (Attribute attribute : beans.getAttributes(bean, ATTRIBUTES).asList()) {
            if (attribute.getValue() instanceof Number number) {
                values.put(attribute.getName(), number.doubleValue());
            }
        }
        Map<String, String> tags = new TreeMap<>(bean.getKeyPropertyList());
        tags.remove("type");
        tags.remove("name");
        return new Metric(bean.getDomain(), bean.getKeyProperty("type"), bean.getKeyProperty("name"), tags, values);
    }

    @SuppressWarnings("BanJNDI") // the address comes from a process of this cluster, on the same machine
    private JMXConnector connect() throws IOException {
        JMXConnector open = connector;
        if (open == null) {
            open = JMXConnectorFactory.connect(new JMXServiceURL(startAgent()));
            connector = open;
        }
        return open;
    }

    private String startAgent() throws IOException {
        try {
            VirtualMachine process = VirtualMachine.attach(String.valueOf(pid));
            try {
                return process.startLocalManagementAgent();
            } finally {
                process.detach();
            }
        } catch (AttachNotSupportedException e) {
            throw new IOException("Cannot connect to the JMX agent of process " + pid, e);
        }
    }

    @Override
    public synchronized void close() {
        JMXConnector open = connector;
        connector = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                // The process was killed before.
            }
        }
    }
}
