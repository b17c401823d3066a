package io.tidemark.spring.internal;

import io.tidemark.chaos.internal.frameworks.InstanceContext.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.util.ReflectionUtils;

/** Passes the tasks of {@code @Scheduled} to their scheduler, and lets a replay run them there ahead of their time. Thread-safe. */
final class EarlyScheduler implements SchedulingConfigurer {
    private final Timers timers;
    private final ConfigurableListableBeanFactory beans;

    EarlyScheduler(Timers timers, ConfigurableListableBeanFactory beans) {
        this.timers = timers;
        this.beans = beans;
    }

    /** It has no order and no bean definition, so it comes after the configurers of the application. */
    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        TaskScheduler given = registrar.getScheduler();
        TaskScheduler real = given != null
                ? given
                : beans.getBeanProvider(TaskScheduler.class).getIfUnique();
        if (real != null) {
            // The methods of the interface differ between the versions of Spring.
            ProxyFactory proxy = new ProxyFactory(real);
            proxy.addAdvice((MethodInterceptor) call -> schedule(real, call));
            registrar.setTaskScheduler((TaskScheduler) proxy.getProxy());
        }
    }

    private @Nullable Object schedule(TaskScheduler real, MethodInvocation call) throws Throwable {
        Object[] arguments = call.getArguments().clone();
        Duration period = arguments.length < 2 ? null : periodOf(arguments[arguments.length - 1]);
        // A wrapper would hide which scheduler a task has named.
        if (period == null
                || !(arguments[0] instanceof Runnable task)
                || (ByName.read(task, "getQualifier") instanceof String name && !name.isEmpty())) {
            return call.proceed();
        }
        return timers.add(
                task,
                delayOf(real, arguments[1]),
                period,
                wrapped -> {
                    arguments[0] = wrapped;
                    return (Future<?>)
                            Objects.requireNonNull(ReflectionUtils.invokeMethod(call.getMethod(), real, arguments));
                },
                early -> real.schedule(early, real.getClock().instant()));
    }

    private static Duration delayOf(TaskScheduler real, Object start) {
        Object first = start instanceof Date date ? date.toInstant() : start;
        return first instanceof Instant time ? Duration.between(real.getClock().instant(), time) : Duration.ZERO;
    }

    private static @Nullable Duration periodOf(Object argument) {
        if (argument instanceof CronTrigger trigger) {
            CronExpression cron = CronExpression.parse(trigger.getExpression());
            ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
            ZonedDateTime next = cron.next(now);
            ZonedDateTime later = next == null ? null : cron.next(next);
            return later == null
                    ? null
                    : Collections.max(List.of(Duration.between(now, next), Duration.between(next, later)));
        }
        return argument instanceof Long periodMs
                ? Duration.ofMillis(periodMs)
                : argument instanceof Duration period ? period : null;
    }
}
