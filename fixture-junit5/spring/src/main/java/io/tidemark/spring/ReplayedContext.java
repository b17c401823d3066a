package io.tidemark.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.internal.frameworks.SharedRun;
import io.tidemark.chaos.internal.frameworks.TestApplication;
import io.tidemark.internal.support.names.Supertypes;
import io.tidemark.spring.internal.ByName;
import io.tidemark.spring.internal.ContextIdentity;
import io.tidemark.spring.internal.ServiceBeans;
import io.tidemark.spring.internal.TestSetup;
import java.net.InetSocketAddress;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The context of a running Spring test, from whose configuration a replay starts instances. */
record ReplayedContext(Class<?> testClass, ConfigurableApplicationContext context) implements TestApplication {
    static TestApplication of(Class<?> testClass) {
        return new ReplayedContext(testClass, TestSetup.contextOf(testClass));
    }

    /** The report of the run keeps it, and must not keep the context. */
    @Override
    public Object identity() {
        return ContextIdentity.of(context);
    }

    /** It takes no connection from a pool, which the application may need. */
    @Override
    public void addStoresTo(Stores stores) {
        closeAfterRestore(stores);
        for (String bean : context.getBeanNamesForType(DataSource.class, false, false)) {
            ServiceBeans.forEachLogin(
                    context,
                    bean,
                    unwrapped(context.getBeanFactory().getSingleton(bean)),
                    (name, login) -> stores.addDatabase(name, login.url(), login.user(), login.password()));
        }
        Map<String, Object> beans = ByName.singletonsOf(context);
        if (stores.isEmpty() && beans.values().stream().anyMatch(ReplayedContext::isOfR2dbc)) {
            addR2dbc(context.getEnvironment().getProperty("spring.datasource.name", "database"), beans, stores);
        }
        beans.forEach((name, bean) -> {
            if (ByName.interfacesOf(bean).contains("RedisConnectionFactory")) {
                addRedis(ServiceBeans.nameOfRedis(name), bean, stores);
            }
        });
    }

    /** After a SIGTERM, Spring's shutdown hook would close the pools and embedded servers that the restore of the stores still needs. */
    private void closeAfterRestore(Stores stores) {
        ApplicationEventMulticaster events = context.getBean(
                AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME, ApplicationEventMulticaster.class);
        ApplicationListener<ContextClosedEvent> listener = new ApplicationListener<>() {
            @Override
            public void onApplicationEvent(ContextClosedEvent event) {
                if (event.getSource().equals(context)) {
                    stores.awaitRestore();
                }
            }
        };
        events.addApplicationListener(listener);
        stores.atEnd(() -> events.removeApplicationListener(listener));
    }

    /** Libraries that trace statements put a proxy in place of the pool. */
    private static @Nullable Object unwrapped(@Nullable Object bean) {
        try {
            return bean instanceof DataSource source && !(bean instanceof ScopedObject)
                    ? Objects.requireNonNullElse(source.unwrap(DataSource.class), bean)
                    : bean;
        } catch (SQLException | UnsupportedOperationException e) {
            return bean;
        }
    }

    private static boolean isOfR2dbc(Object bean) {
        return Supertypes.include(bean.getClass(), "io.r2dbc.spi.ConnectionFactory");
    }

    /** Adds, with a login for JDBC, the database that Spring Boot reaches with R2DBC. */
    private static void addR2dbc(String name, Map<String, Object> beans, Stores stores) {
        Object options = beans.values().stream()
                .filter(bean -> ByName.interfacesOf(bean).contains("R2dbcConnectionDetails"))
                .flatMap(details -> Stream.ofNullable(ByName.read(details, "getConnectionFactoryOptions")))
                .findFirst()
                .orElse(null);
        if (options != null && optionOf(options, "host") != null) {
            String driver = Objects.equals(optionOf(options, "driver"), "pool") ? "protocol" : "driver";
            String port = optionOf(options, "port");
            String url = "jdbc:" + String.valueOf(optionOf(options, driver)).replaceFirst("^postgres$", "postgresql")
                    + "://" + optionOf(options, "host") + (port == null ? "" : ":" + port) + "/"
                    + optionOf(options, "database");
            if (DriverManager.drivers().anyMatch(jdbc -> accepts(jdbc, url))) {
                stores.addDatabase(name, url, optionOf(options, "user"), optionOf(options, "password"));
                return;
            }
        }
        throw stores.refusal(
                "its application uses R2DBC, and a replay needs JDBC and a TCP port to read, disturb and undo a"
                        + " database. Give the test a database server, and add its JDBC driver to the test class path");
    }

    private static boolean accepts(Driver driver, String url) {
        try {
            return driver.acceptsURL(url);
        } catch (SQLException e) {
            return false;
        }
    }

    private static @Nullable String optionOf(Object options, String name) {
        Class<?> type = ClassUtils.resolveClassName(
                "io.r2dbc.spi.Option", options.getClass().getClassLoader());
        Object option = ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, "valueOf", String.class), null, name);
        return Objects.toString(ByName.call(options, "getValue", Objects.requireNonNull(option)), null);
    }

    private static void addRedis(String name, Object factory, Stores stores) {
        Object server = ServiceBeans.redisServerOf(factory);
        if (server == null
                || !(ByName.read(server, "getHostName") instanceof String host)
                || !(ByName.read(server, "getPort") instanceof Integer port)
                || !(ByName.read(server, "getDatabase") instanceof Integer database)) {
            throw stores.refusal("[" + name + "] is no single Redis server, so its changes could not be undone");
        }
        stores.addRedis(
                name,
                new InetSocketAddress(host, port),
                asBytes(ByName.read(server, "getUsername")),
                asBytes(ByName.read(factory, "getPassword")),
                database);
    }

    private static String asBytes(@Nullable Object text) {
        return text == null ? "" : new String(text.toString().getBytes(UTF_8), ISO_8859_1);
    }

    @Override
    public void pause(SharedRun scope) {
        SpringBootPipeline.setupOf(testClass, context, Map.of(), scope).pause();
    }

    @Override
    public Pipeline.Factory pipelines() {
        return SpringBootPipeline.ofTest(testClass, TestSetup.REPLAYED + "=true");
    }
}
