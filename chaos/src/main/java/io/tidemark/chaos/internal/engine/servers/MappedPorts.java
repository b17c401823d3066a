package io.tidemark.chaos.internal.engine.servers;

import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** Asks the user's Testcontainers, 1.x or 2.x, for the ports of the containers that have the label of this JVM's session. */
final class MappedPorts {
    private static final String FACTORY = "org.testcontainers.DockerClientFactory";
    private static final String SESSION_LABEL = "org.testcontainers.sessionId";

    private MappedPorts() {}

    /** Returns nothing if Testcontainers is missing, or has not connected to an engine. */
    static List<InetSocketAddress> ofTestcontainers() {
        try {
            return of(Class.forName(FACTORY, true, Thread.currentThread().getContextClassLoader()));
        } catch (ClassNotFoundException e) {
            return List.of();
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            LoggerFactory.getLogger(MappedPorts.class).debug("Testcontainers does not tell its ports", e);
            return List.of();
        }
    }

    static List<InetSocketAddress> of(Class<?> factoryType) throws ReflectiveOperationException {
        Object factory = factoryType.getMethod("instance").invoke(null);
        Class<?> clientType = factoryType.getMethod("client").getReturnType();
        // The method would search for an engine, and start a container there. The name of the field differs by version.
        for (Field field : factoryType.getDeclaredFields()) {
            if (field.getType() == clientType) {
                field.setAccessible(true);
                Object client = field.get(factory);
                if (client != null) {
                    String host = (String)
                            factoryType.getMethod("dockerHostIpAddress").invoke(factory);
                    return listed(
                            clientType,
                            client,
                            factoryType.getField("SESSION_ID").get(null),
                            host);
                }
            }
        }
        return List.of();
    }

    private static List<InetSocketAddress> listed(Class<?> clientType, Object client, Object session, String host)
            throws ReflectiveOperationException {
        Object command = clientType.getMethod("listContainersCmd").invoke(client);
        List<InetSocketAddress> mapped = new ArrayList<>();
        for (Object container : (List<?>) command.getClass().getMethod("exec").invoke(command)) {
            if (container.getClass().getMethod("getLabels").invoke(container) instanceof Map<?, ?> labels
                    && session.equals(labels.get(SESSION_LABEL))
                    && container.getClass().getMethod("getPorts").invoke(container) instanceof Object[] ports) {
                for (Object port : ports) {
                    if (port.getClass().getMethod("getPublicPort").invoke(port) instanceof Integer number) {
                        mapped.add(InetSocketAddress.createUnresolved(host, number));
                    }
                }
            }
        }
        return mapped;
    }
}
