package io.tidemark.spring.internal;

import java.lang.reflect.Modifier;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.Lifecycle;

/** Puts existing objects in place of beans. The context does not create, start, stop or destroy them. */
record GivenBeans(Map<String, Object> byName) implements InstantiationAwareBeanPostProcessor {
    static void addTo(ConfigurableListableBeanFactory beans, Map<String, Object> byName) {
        byName.forEach((name, bean) -> {
            if (beans.containsBeanDefinition(name) && beans.isFactoryBean(name)) {
                RootBeanDefinition plain = new RootBeanDefinition(bean.getClass());
                plain.setPrimary(beans.getBeanDefinition(name).isPrimary());
                ((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
                ((BeanDefinitionRegistry) beans).registerBeanDefinition(name, plain);
            } else if (!beans.containsLocalBean(name)) {
                beans.registerSingleton(name, withoutLifecycle(bean));
            }
        });
        beans.addBeanPostProcessor(new GivenBeans(byName));
    }

    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
        Object bean = byName.get(name);
        return bean == null ? null : withoutLifecycle(bean);
    }

    private static Object withoutLifecycle(Object bean) {
        if (!(bean instanceof Lifecycle)) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(!Modifier.isFinal(bean.getClass().getModifiers()));
        // A context stops only what is running.
        proxy.addAdvice((MethodInterceptor) call -> switch (call.getArguments().length == 0
                ? call.getMethod().getName()
                : "") {
            case "isRunning", "isAutoStartup" -> false;
            case "start" -> null;
            default -> call.proceed();
        });
        return proxy.getProxy();
    }
}
