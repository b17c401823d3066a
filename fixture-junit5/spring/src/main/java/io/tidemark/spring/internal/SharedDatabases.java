package io.tidemark.spring.internal;

import io.tidemark.chaos.internal.frameworks.ServiceUrls;
import io.tidemark.chaos.internal.frameworks.SharedRun;
import io.tidemark.internal.support.failures.Closing;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;

/** Gives all starts of one application the same databases, also if these are embedded. Thread-safe. */
public final class SharedDatabases implements SharedRun.Part {
    private static final String EMBEDDED = "org.springframework.jdbc.datasource.embedded.EmbeddedDatabase";

    private final SharedRun scope;
    /** The first URL of each data source without an address. A later start may have drawn another name for its database. */
    private final Map<String, String> urls = new ConcurrentHashMap<>();
    /** The beans that create a database when they are built, and shut it down when they are destroyed. */
    private final Map<String, ServiceBeans.Login> built = new ConcurrentHashMap<>();

    private final List<AutoCloseable> endings = new CopyOnWriteArrayList<>();
    private volatile boolean hasSchema;
    private volatile boolean startsEmpty;

    public SharedDatabases(SharedRun scope) {
        this.scope = scope;
    }

    /** Uses the databases that the context of a test has set up. */
    public SharedDatabases of(ConfigurableApplicationContext test) {
        hasSchema = true;
        for (String bean : test.getBeanNamesForType(DataSource.class, false, false)) {
            Object source = test.getBean(bean);
            ServiceBeans.forEachLogin(test, bean, source, (name, login) -> {
                urls.put(name, login.url());
                if (isBuilt(source)) {
                    built.put(bean, login);
                }
            });
        }
        return this;
    }

    private static boolean isBuilt(Object bean) {
        return bean instanceof DataSource && ByName.interfacesOf(bean).contains("EmbeddedDatabase");
    }

    /** Runs a start. The first one runs alone, because it creates the schema. */
    public <T> T start(Supplier<T> start) {
        synchronized (this) {
            if (!hasSchema) {
                T started = start.get();
                hasSchema = true;
                return started;
            }
        }
        return start.get();
    }

    void addTo(ConfigurableApplicationContext context) {
        context.addBeanFactoryPostProcessor(beans -> {
            beans.addBeanPostProcessor(new KeptSchema(() -> hasSchema && !startsEmpty));
            if (ByName.isPresent(EMBEDDED)) {
                Map<String, Object> given = new HashMap<>();
                built.forEach((name, login) -> given.put(name, RunningDatabase.at(login)));
                GivenBeans.addTo(beans, given);
                beans.addBeanPostProcessor(new BeanPostProcessor() {
                    @Override
                    public Object postProcessAfterInitialization(Object bean, String name) {
                        if (isBuilt(bean) && !given.containsKey(name)) {
                            ServiceBeans.forEachLogin(
                                    context,
                                    name,
                                    bean,
                                    (source, login) ->
                                            adopt(name, bean, urls.getOrDefault(source, login.url()), login));
                        }
                        return bean;
                    }
                });
            }
        });
    }

    /** Puts the shutdown of a database off until the run ends. */
    private void adopt(String name, Object database, String url, ServiceBeans.Login user) {
        Object factory = ByName.field(database, "this$0");
        if (factory != null && ServiceUrls.isEmbeddedH2(url)) {
            ServiceBeans.Login login = new ServiceBeans.Login(url, user.user(), user.password());
            ByName.setField(factory, "dataSource", null);
            built.put(name, login);
            endings.add(() -> {
                try (Connection connection = login.connect();
                        Statement statement = connection.createStatement()) {
                    statement.execute("shutdown");
                }
            });
        }
    }

    /** Returns the URL that a data source is to use, before it is rerouted. */
    String urlOf(String name, ServiceBeans.Login login) {
        if (ServiceUrls.isEmbeddedH2(login.url())) {
            String first = urls.computeIfAbsent(name, _ -> keptOpen(name, login));
            return scope.serveH2(first);
        }
        if (login.url().contains(":mem") && !login.url().contains("//")) {
            // A database of another kind is new at each start, unless the test's context keeps it.
            if (!urls.containsKey(name)) {
                startsEmpty = true;
            }
            return urls.getOrDefault(name, login.url());
        }
        return login.url();
    }

    /** H2 drops a database in memory with its last connection. */
    private String keptOpen(String name, ServiceBeans.Login login) {
        try {
            endings.add(login.connect());
            return login.url();
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "Cannot open the embedded database of the data source [" + name + "] with its login", e);
        }
    }

    @Override
    public void close() {
        Closing closing = new Closing();
        endings.forEach(closing::run);
        closing.rethrow("close the embedded databases");
    }

    /** Loaded only with Spring JDBC. */
    private static final class RunningDatabase extends DriverManagerDataSource implements EmbeddedDatabase {
        static Object at(ServiceBeans.Login login) {
            RunningDatabase database = new RunningDatabase();
            database.setUrl(login.url());
            database.setUsername(login.user());
            database.setPassword(login.password());
            return database;
        }

        @Override
        public void shutdown() {}
    }
}
