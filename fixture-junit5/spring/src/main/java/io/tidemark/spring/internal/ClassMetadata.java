package io.tidemark.spring.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.Resource;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/** Lets the instances of a test read each class file once. Spring forgets what it has read after each start. Thread-safe. */
final class ClassMetadata {
    /** Spring Boot reads its auto-configurations with this bean. */
    private static final String READERS = "org.springframework.boot.autoconfigure.internalCachingMetadataReaderFactory";

    private final ConfigurableApplicationContext test;
    private final Map<Resource, MetadataReader> scanned = new ConcurrentHashMap<>();

    ClassMetadata(ConfigurableApplicationContext test) {
        this.test = test;
    }

    void shareWith(ConfigurableApplicationContext context) {
        if (context instanceof DefaultResourceLoader loader) {
            loader.getResourceCache(MetadataReader.class).putAll(scanned);
            context.addBeanFactoryPostProcessor(beans -> scanned.putAll(loader.getResourceCache(MetadataReader.class)));
        }
        if (test.containsBean(READERS) && test.getBean(READERS) instanceof MetadataReaderFactory readers) {
            context.addBeanFactoryPostProcessor(new SharedReaders(readers));
        }
    }

    private record SharedReaders(MetadataReaderFactory readers) implements BeanDefinitionRegistryPostProcessor {
        @Override
        public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
            if (registry.containsBeanDefinition(READERS)) {
                registry.removeBeanDefinition(READERS);
                registry.registerBeanDefinition(
                        READERS, new RootBeanDefinition(MetadataReaderFactory.class, () -> readers));
            }
        }

        /** Spring 5 has no default. */
        @Override
        public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}
    }
}
