package io.tidemark.spring;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;

/** Puts existing objects in place of beans. The context neither creates nor destroys them. */
record GivenBeans(Map<String, Object> byName) implements InstantiationAwareBeanPostProcessor {
    static void addTo(ConfigurableListableBeanFactory beans, Map<String, Object> byName) {
        byName.forEach((name, bean) -> {
            if (beans.containsBeanDefinition(name) && beans.isFactoryBean(name)) {
                RootBeanDefinition plain = new RootBeanDefinition(bean.getClass());
                plain.setPrimary(beans.getBeanDefinition(name).isPrimary());
                ((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
                ((BeanDefinitionRegistry) beans).registerBeanDefinition(name, plain);
            } else if (!beans.containsLocalBean(name)) {
                beans.registerSingleton(name, bean);
            }
        });
        beans.addBeanPostProcessor(new GivenBeans(byName));
    }

    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
        return byName.get(name);
    }
}
