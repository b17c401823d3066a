package io.tidemark.dropin.internal.hooks;

import io.tidemark.dropin.internal.fixtures.SpringContexts;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.context.ApplicationContextFailureProcessor;

/** Tells which beans a context of a test would have had, if it fails to load. Spring calls this from version 6. */
public final class ContextFailureHook implements ApplicationContextFailureProcessor {
    @Override
    public void processLoadFailure(ApplicationContext context, @Nullable Throwable failure) {
        SpringContexts.onFailedLoad(
                context instanceof GenericApplicationContext beans
                        ? Stream.of(beans.getBeanDefinitionNames()).flatMap(name -> typeOf(name, beans))
                        : Stream.empty());
    }

    private static Stream<Class<?>> typeOf(String bean, GenericApplicationContext context) {
        try {
            return Stream.ofNullable(context.getBeanFactory().getType(bean, false));
        } catch (BeansException | LinkageError unknown) {
            return Stream.empty();
        }
    }
}
