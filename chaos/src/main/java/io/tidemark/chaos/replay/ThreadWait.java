package io.tidemark.chaos.replay;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a thread waits for, as its stack shows. Whatever is not recognized counts as work, which only makes a replay wait longer. */
enum ThreadWait {
    /** A listener of Spring polls for records. */
    RECORDS,
    /** Another loop polls for records. It may have a timer of its own. */
    RECORDS_IN_OWN_LOOP,
    /** It waits for a task or a connection, or only keeps a library in order. */
    NOTHING,
    TIMER,
    WORK;

    private static final Pattern HOUSEKEEPING = Pattern.compile(
            "kafka-(producer-network|coordinator-heartbeat|admin-client)-thread.*|consumer_background_thread.*|tidemark-.*|.*[ :]housekeeper|Catalina-utility-.*|container-\\d+|ThreadPoolTaskScheduler-\\d+"
                    + "|micrometer-kafka-metrics.*|.*metrics-publisher.*|boundedElastic-evictor.*|lettuce-.*|commons-pool-evictor.*|Keep-Alive-.*"
                    + "|H2 .*|H2-.*|MVStore .*|PostgreSQL-JDBC-.*|mysql-cj-.*|idle-connection-.*|OkHttp TaskRunner|Okio Watchdog"
                    + "|logback-\\d+|Log4j2-.*|AsyncAppender-.*|Batch\\w+Processor.*|AsyncReporter.*|JFR .*");

    /** The pools of the JVM and of libraries, to which an instance may pass work although it has not started them. */
    private static final Pattern SHARED = Pattern.compile(
            "pool-\\d+-thread-\\d+|Timer-\\d+|ForkJoinPool\\.commonPool.*|.*[dD]elayScheduler|VirtualThread-unparker.*"
                    + "|(parallel|single|boundedElastic)-\\d+|Rx\\w+-\\d+|DefaultDispatcher-.*|kotlinx\\..*");

    private static final Pattern AWAITS_TIMER = Pattern.compile(
            ".*\\$DelayedWorkQueue\\.(take|poll)|java\\.util\\.concurrent\\.Delay(Queue\\.take|Scheduler\\.loop)|org\\.quartz\\.core\\.QuartzSchedulerThread\\.run");
    private static final Pattern AWAITS_TASK = Pattern.compile(
            ".*\\.ThreadPoolExecutor\\.getTask|.*\\.ForkJoinPool\\.awaitWork|.*ReferenceQueue\\.remove|.*ServerSocket\\w*\\.accept"
                    + "|sun\\.nio\\.ch\\.SelectorImpl\\.select|io\\.netty\\..*\\.(epollWait|kqueueWait|takeTask)");

    private static final Pattern AWAITS_TASK_OF_POOL =
            Pattern.compile(".*\\.ThreadPoolExecutor\\.getTask|java\\.util\\.TimerThread\\.mainLoop");

    static boolean isShared(Thread thread) {
        return SHARED.matcher(thread.getName()).matches();
    }

    /** Returns true if it belongs to an executor or a timer, and waits for its next task. */
    static boolean isOfPool(Thread thread) {
        return callsOf(thread).stream().anyMatch(AWAITS_TASK_OF_POOL.asMatchPredicate());
    }

    private static List<String> callsOf(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .toList();
    }

    static ThreadWait of(Thread thread) {
        if (HOUSEKEEPING.matcher(thread.getName()).matches()) {
            return NOTHING;
        }
        List<String> calls = callsOf(thread);
        if (calls.contains("org.apache.kafka.clients.consumer.KafkaConsumer.poll")) {
            return calls.contains(
                            "org.springframework.kafka.listener.KafkaMessageListenerContainer$ListenerConsumer.doPoll")
                    ? RECORDS
                    : RECORDS_IN_OWN_LOOP;
        }
        if (calls.stream().anyMatch(call -> call.startsWith("org.apache.kafka."))) {
            return WORK;
        }
        boolean isOfTimer = calls.stream()
                .filter(call -> !call.startsWith("java.lang.Object."))
                .limit(1)
                .anyMatch("java.util.TimerThread.mainLoop"::equals);
        if (isOfTimer || calls.stream().anyMatch(AWAITS_TIMER.asMatchPredicate())) {
            return thread.getState() == Thread.State.WAITING ? NOTHING : TIMER;
        }
        return calls.isEmpty() || calls.stream().anyMatch(AWAITS_TASK.asMatchPredicate()) ? NOTHING : WORK;
    }
}
