package io.tidemark.spring.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Runs steps when Spring has parsed the configuration classes and read their property files, but before it registers their beans.
 * Libraries such as OpenFeign copy an address into the definition of a bean. Spring has no callback for that moment, so this is the
 * first configuration class.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
@Import(BeforeDefinitions.Registrar.class)
public final class BeforeDefinitions {
    private static final String NAME = BeforeDefinitions.class.getName();

    private final List<Runnable> steps = new ArrayList<>();

    /** The steps run in the order of these calls. */
    public static void add(ConfigurableApplicationContext context, Runnable step) {
        if (context.getBeanFactory() instanceof BeanDefinitionRegistry registry) {
            if (!registry.containsBeanDefinition(NAME)) {
                RootBeanDefinition definition = new RootBeanDefinition(BeforeDefinitions.class);
                definition.setAttribute(NAME, new BeforeDefinitions());
                registry.registerBeanDefinition(NAME, definition);
            }
            in(registry).steps.add(step);
        }
    }

    private static BeforeDefinitions in(BeanDefinitionRegistry registry) {
        return (BeforeDefinitions)
                Objects.requireNonNull(registry.getBeanDefinition(NAME).getAttribute(NAME));
    }

    static final class Registrar implements ImportBeanDefinitionRegistrar {
        @Override
        public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
            in(registry).steps.forEach(Runnable::run);
        }
    }
}
