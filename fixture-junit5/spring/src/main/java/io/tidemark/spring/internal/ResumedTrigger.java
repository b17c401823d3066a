package io.tidemark.spring.internal;

import java.time.Instant;
import java.util.Date;
import java.util.concurrent.atomic.AtomicBoolean;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;

/** Lets a trigger go on after a pause. A periodic one that is scheduled anew would fire at once, or after its initial delay. */
final class ResumedTrigger {
    private ResumedTrigger() {}

    /** Returns a trigger that fires at a time, and then as the given one does. A cron expression keeps its own times. */
    static Trigger of(Trigger trigger, Instant next) {
        if (trigger instanceof CronTrigger) {
            return trigger;
        }
        AtomicBoolean isFirst = new AtomicBoolean(true);
        // The method of the interface differs between the versions of Spring.
        ProxyFactory proxy = new ProxyFactory();
        proxy.setTarget(trigger);
        proxy.addInterface(Trigger.class);
        proxy.addAdvice((MethodInterceptor) call -> {
            if (call.getMethod().getDeclaringClass() == Object.class || !isFirst.getAndSet(false)) {
                return call.proceed();
            }
            return call.getMethod().getReturnType() == Date.class ? Date.from(next) : next;
        });
        return (Trigger) proxy.getProxy();
    }
}
