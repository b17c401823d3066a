package io.tidemark.spring.internal;

import io.tidemark.broker.types.HostPort;
import io.tidemark.chaos.internal.frameworks.ServiceUrls;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Reroutes the addresses in the properties of an application, which also covers clients that are no beans.
 *
 * <p>A source with an address gets a rerouted view directly before it. One source of overrides would not do, because Spring
 * Boot binds a whole list from a single source. An address gets its route when it is read, so an overridden one gets none.
 */
final class RoutedProperties {
    private static final String PREFIX = "Tidemark-";
    private static final List<String> DATABASE_URLS =
            List.of("spring.datasource.url", "spring.datasource.hikari.jdbc-url", "spring.r2dbc.url");
    private static final Pattern SEPARATORS = Pattern.compile("[^a-z0-9]");
    private static final Pattern BINDER =
            Pattern.compile("springcloudstream.*(kafka(streams)?binderbrokers|bootstrapservers)\\d*");
    private static final Pattern KAFKA = Pattern.compile(
            ".*(bootstrap(servers?|address(es)?)|kafka(servers?|hosts?|url|address|.*(broker(s|list)?|bootstrap)))\\d*");
    private static final Pattern URL = Pattern.compile("(?!spring(flyway|liquibase)).*ur[il]s?\\d*");

    private static final Pattern INFRASTRUCTURE =
            Pattern.compile("(management|otel|eureka|springcloudconfig).*|.*(schemaregistry|apicurio|issuer).*");

    /** Schemas, telemetry and discovery are no steps of an application, and an issuer or an origin is compared as text. */
    private static final Pattern NO_SERVICE = Pattern.compile(INFRASTRUCTURE + "|(springdoc|tidemark).*|.*origins.*");

    private final ConfigurableEnvironment environment;
    private final KafkaRoutes kafka;
    private final ServiceRoutes services;
    private final ConfigurableEnvironment withoutViews = new AbstractEnvironment() {};
    private final Map<String, String> requested = new HashMap<>();

    RoutedProperties(ConfigurableEnvironment environment, KafkaRoutes kafka, ServiceRoutes services) {
        this.environment = environment;
        this.kafka = kafka;
        this.services = services;
    }

    void reroute(String databaseName) {
        Map<String, Object> overrides = new HashMap<>();
        Binder.get(environment)
                .bind("tidemark.route", Bindable.mapOf(String.class, String.class))
                .ifBound(routes -> routes.forEach(this::request));
        for (String key : DATABASE_URLS) {
            String url = requested.getOrDefault(uniform(key), environment.resolvePlaceholders("${" + key + ":}"));
            if (!url.isEmpty()) {
                overrides.put(key, services.reroutedIfPossible(databaseName, url));
            }
        }
        environment.getPropertySources().addFirst(new MapPropertySource(PREFIX + "databases", overrides));
        environment.getPropertySources().stream()
                .filter(source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                .forEach(withoutViews.getPropertySources()::addLast);
        ConfigurationPropertySources.attach(withoutViews);
        for (PropertySource<?> source : withoutViews.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> listed
                    && source.getSource() != overrides
                    && Stream.of(listed.getPropertyNames())
                            .anyMatch(key -> mayHaveAddress(key) || mayHaveService(listed, key))) {
                // Spring Boot recognizes environment variables by the class of the source and the end of its name.
                String name = PREFIX + source.getName();
                environment
                        .getPropertySources()
                        .addBefore(
                                source.getName(),
                                source instanceof SystemEnvironmentPropertySource
                                        ? new SystemEnvironmentPropertySource(name, new View(listed))
                                        : new MapPropertySource(name, new View(listed)));
            }
        }
    }

    /** Undoes {@link #reroute}. */
    static void removeFrom(ConfigurableEnvironment environment) {
        environment.getPropertySources().stream()
                .filter(RoutedProperties::isView)
                .map(PropertySource::getName)
                .forEach(environment.getPropertySources()::remove);
    }

    static boolean isView(PropertySource<?> source) {
        return source.getName().startsWith(PREFIX);
    }

    /** Returns true for a setting of telemetry, a registry or a token issuer. */
    static boolean isOfInfrastructure(String key) {
        return INFRASTRUCTURE.matcher(uniform(key)).matches();
    }

    private void request(String name, String list) {
        List<String> keys = Stream.of(list.split(",", -1)).map(String::strip).toList();
        if (keys.size() > 2 || !keys.stream().allMatch(environment::containsProperty)) {
            // The text may be a URL with a password, in place of a key.
            throw new IllegalArgumentException(
                    "tidemark.route." + name + " must name a property that is set to an address,"
                            + " such as payments.base-url, or two for a host and a port, such as mail.host,mail.port");
        }
        String other = services.rerouted(
                name,
                keys.stream()
                        .map(key -> environment.getRequiredProperty(key).strip())
                        .collect(Collectors.joining(":")));
        if (keys.size() == 1) {
            requested.put(uniform(keys.get(0)), other);
        } else {
            HostPort address = HostPort.parse(other);
            requested.put(uniform(keys.get(0)), address.host());
            requested.put(uniform(keys.get(1)), String.valueOf(address.port()));
        }
    }

    /** Returns the same text for all spellings of a key. */
    private static String uniform(String key) {
        return SEPARATORS.matcher(key.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    private boolean mayHaveAddress(String key) {
        String uniform = uniform(key);
        return requested.containsKey(uniform)
                || KAFKA.matcher(uniform).matches()
                || URL.matcher(uniform).matches();
    }

    /** The variables of the machine are left alone: they name its proxies and its build server. */
    private boolean mayHaveService(PropertySource<?> source, String key) {
        return services.findsServices()
                && !(source instanceof SystemEnvironmentPropertySource)
                && String.valueOf(source.getProperty(key)).contains("http://")
                && !NO_SERVICE.matcher(uniform(key)).matches();
    }

    private Object rerouted(String key, Object value) {
        String uniform = uniform(key);
        String other = requested.get(uniform);
        if (other != null) {
            return other;
        }
        String text = withoutViews.resolvePlaceholders(value.toString());
        boolean isBinder = BINDER.matcher(uniform).matches();
        if (isBinder || (KAFKA.matcher(uniform).matches() && KafkaRoutes.isAddress(text))) {
            String servers = key.endsWith("]") ? kafka.servers().split(",")[0] : kafka.servers();
            return kafka.stays(key, text) ? value : servers;
        }
        return ServiceRoutes.isDatabaseUrl(text)
                ? services.reroutedIfPossible(key.replaceFirst("(?i)(?<=.)[._-](jdbc[._-]?)?ur[il]$", ""), text)
                : value;
    }

    private final class View extends AbstractMap<String, Object> {
        private final EnumerablePropertySource<?> source;
        private final Set<String> keys;

        View(EnumerablePropertySource<?> source) {
            this.source = source;
            keys = new LinkedHashSet<>(List.of(source.getPropertyNames()));
        }

        @Override
        public Set<String> keySet() {
            return keys;
        }

        @Override
        public int size() {
            return keys.size();
        }

        @Override
        public boolean containsKey(Object key) {
            return keys.contains(key);
        }

        @Override
        public @Nullable Object get(Object key) {
            Object value = keys.contains(key) ? source.getProperty(key.toString()) : null;
            if (value != null
                    && mayHaveService(source, key.toString())
                    && !requested.containsKey(uniform(key.toString()))) {
                String url = withoutViews.resolvePlaceholders(value.toString()).strip();
                if (ServiceUrls.isService(url)) {
                    return services.reroutedIfPossible(ServiceUrls.nameOf(key.toString()), url);
                }
            }
            return value != null && mayHaveAddress(key.toString()) ? rerouted(key.toString(), value) : value;
        }

        @Override
        public Set<Entry<String, Object>> entrySet() {
            Map<String, Object> all = new LinkedHashMap<>();
            keys.forEach(key -> all.put(key, get(key)));
            return all.entrySet();
        }
    }
}
