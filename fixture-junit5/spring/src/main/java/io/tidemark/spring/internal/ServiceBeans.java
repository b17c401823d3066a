package io.tidemark.spring.internal;

import io.tidemark.chaos.internal.frameworks.InstanceContext;
import io.tidemark.chaos.internal.frameworks.ServiceUrls;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.context.ConfigurableApplicationContext;

/** Reroutes data sources and the connection factories of Redis, before they connect. */
public final class ServiceBeans {
    private static final String CURE = " Name the properties with its address in tidemark.route.<name>";

    private final ServiceRoutes routes;
    private final String databaseName;
    private final @Nullable SharedDatabases databases;

    /** The URL and the user of a data source. */
    public record Login(
            String url, @Nullable String user, @Nullable String password) {
        Connection connect() throws SQLException {
            return DriverManager.getConnection(url, user, password);
        }

        /** Returns no password. */
        @Override
        public String toString() {
            return "a login";
        }
    }

    ServiceBeans(ServiceRoutes routes, String databaseName, @Nullable SharedDatabases databases) {
        this.routes = routes;
        this.databaseName = databaseName;
        this.databases = databases;
    }

    void reroute(String name, Object bean) {
        if (bean instanceof DataSource) {
            forEachPool(name.equals("dataSource") ? databaseName : name, bean, this::rerouteDataSource);
        } else if (ByName.interfacesOf(bean).contains("RedisConnectionFactory")) {
            rerouteRedis(nameOfRedis(name), bean);
        } else if (routes.findsServices()
                && bean.getClass().getName().endsWith(".FeignClientFactoryBean")
                && ByName.read(bean, "getUrl") instanceof String url
                && ServiceUrls.isService(url)) {
            // The annotation may compose the URL, so that no property has it.
            ByName.call(bean, "setUrl", routes.reroutedIfPossible(String.valueOf(ByName.read(bean, "getName")), url));
        }
    }

    /** Visits a data source, and first those to which it delegates. */
    private static void forEachPool(String name, @Nullable Object source, BiConsumer<String, Object> visit) {
        if (!(source instanceof DataSource) || source instanceof ScopedObject) {
            return;
        }
        for (String inner : List.of("targetDataSource", "defaultTargetDataSource", "dataSource")) {
            forEachPool(name, ByName.field(source, inner), visit);
        }
        if (ByName.field(source, "targetDataSources") instanceof Map<?, ?> targets) {
            targets.forEach((key, target) -> forEachPool(name + "." + key, target, visit));
        }
        visit.accept(name, source);
    }

    /** Tells the test the URL and the login of each data source that a context has created. */
    public static void announce(ConfigurableApplicationContext context, InstanceContext outside) {
        for (String bean : context.getBeanNamesForType(DataSource.class, false, false)) {
            forEachLogin(
                    context,
                    bean,
                    context.getBeanFactory().getSingleton(bean),
                    (name, login) -> outside.onDatabase(name, login.url(), login.user(), login.password()));
        }
    }

    /** Visits the logins of a bean's pools, with their names in findings. */
    public static void forEachLogin(
            ConfigurableApplicationContext context,
            String beanName,
            @Nullable Object bean,
            BiConsumer<String, Login> visit) {
        String databaseName = context.getEnvironment().getProperty("spring.datasource.name", "database");
        forEachPool(beanName.equals("dataSource") ? databaseName : beanName, bean, (name, source) -> {
            if (read(source, "JdbcUrl", "Url", "URL") instanceof String url) {
                visit.accept(name, loginOf(source, url));
            }
        });
    }

    private static Login loginOf(Object source, String url) {
        // Tomcat's pool tells its password only there.
        Object login = Objects.requireNonNullElse(read(source, "PoolProperties"), source);
        return new Login(
                url,
                Objects.toString(read(login, "Username", "User"), null),
                Objects.toString(read(login, "Password"), null));
    }

    /** Returns the first of these properties that a data source tells. */
    private static @Nullable Object read(Object source, String... properties) {
        try {
            return Stream.of(properties)
                    .map(property -> ByName.read(source, "get" + property))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
        } catch (RuntimeException e) {
            return null;
        }
    }

    private void rerouteDataSource(String name, Object source) {
        for (String property : List.of("JdbcUrl", "Url", "URL")) {
            if (read(source, property) instanceof String url) {
                String shared = databases == null ? url : databases.urlOf(name, loginOf(source, url));
                try {
                    String other = routes.reroutedIfPossible(name, shared);
                    if (!other.equals(url)) {
                        ByName.call(source, "set" + property, other);
                    }
                } catch (RuntimeException e) {
                    routes.leave(name, "Its data source takes no other URL, as when a pool has started." + CURE);
                }
                return;
            }
        }
    }

    public static String nameOfRedis(String bean) {
        return bean.equals("redisConnectionFactory") ? "redis" : bean;
    }

    /** Returns the settings with which a connection factory of Redis reaches its server. */
    public static @Nullable Object redisServerOf(Object factory) {
        Object server = ByName.field(factory, "configuration");
        return server != null ? server : ByName.read(factory, "getStandaloneConfiguration");
    }

    private void rerouteRedis(String name, Object factory) {
        Object server = redisServerOf(factory);
        if (server != null
                && ByName.read(server, "getHostName") instanceof String host
                && ByName.read(server, "getPort") instanceof Integer port) {
            InetSocketAddress other = routes.addressOf(name, host, port);
            if (other.getPort() != port && Objects.equals(ByName.read(factory, "isRunning"), true)) {
                routes.leave(name, "Its connection factory has started already." + CURE);
            } else {
                ByName.call(server, "setHostName", other.getHostString());
                ByName.call(server, "setPort", other.getPort());
            }
        } else {
            routes.leave(name, "Only a single Redis server with Lettuce or Jedis is rerouted");
        }
    }
}
