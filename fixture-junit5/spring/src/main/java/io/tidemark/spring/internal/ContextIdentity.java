package io.tidemark.spring.internal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * What two contexts must have in common to be the same application, as those of a class with {@code @DirtiesContext} are.
 *
 * @param beans the class and the factory method of each bean
 * @param properties without the ports of local servers
 */
public record ContextIdentity(Map<String, String> beans, List<String> profiles, Map<String, String> properties) {
    private static final Pattern LOCAL_PORT = Pattern.compile("(localhost|127\\.0\\.0\\.1):\\d+");

    /** The context keeps it, because system properties and dynamic ones may change later. */
    public static Object of(ConfigurableApplicationContext context) {
        String name = ContextIdentity.class.getName();
        if (!context.getBeanFactory().containsSingleton(name)) {
            context.getBeanFactory().registerSingleton(name, read(context));
        }
        return context.getBean(name);
    }

    private static ContextIdentity read(ConfigurableApplicationContext context) {
        try {
            return new ContextIdentity(
                    beansOf(context), List.of(context.getEnvironment().getActiveProfiles()), propertiesOf(context));
        } catch (RuntimeException unreadable) {
            return new ContextIdentity(
                    Map.of(), List.of(), Map.of("unique", UUID.randomUUID().toString()));
        }
    }

    private static Map<String, String> beansOf(ConfigurableApplicationContext context) {
        Map<String, String> beans = new HashMap<>();
        for (String name : context.getBeanDefinitionNames()) {
            BeanDefinition bean = context.getBeanFactory().getBeanDefinition(name);
            beans.put(
                    name,
                    bean.getBeanClassName() + " " + bean.getFactoryBeanName() + " " + bean.getFactoryMethodName());
        }
        return beans;
    }

    private static Map<String, String> propertiesOf(ConfigurableApplicationContext context) {
        Map<String, String> properties = new HashMap<>();
        for (PropertySource<?> source : context.getEnvironment().getPropertySources()) {

            if (source instanceof EnumerablePropertySource<?> named) {
                Stream.of(named.getPropertyNames())
                        .filter(name -> !name.matches(".*[.-]port"))
                        .forEach(name -> properties.computeIfAbsent(
                                name,
                                first -> LOCAL_PORT
                                        .matcher(String.valueOf(named.getProperty(name)))
                                        .replaceAll("$1")));
            }
        }
        return properties;
    }
}
