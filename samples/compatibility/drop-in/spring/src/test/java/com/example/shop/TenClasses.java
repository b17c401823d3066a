package com.example.shop;

import java.io.PrintWriter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** The suite of the benchmark, with a plain launcher: ten classes, each with its own application and broker. */
public final class TenClasses {
    @EmbeddedKafka(topics = "orders")
    abstract static class WithBroker extends Billing {}

    static class One extends WithBroker {}

    static class Two extends WithBroker {}

    static class Three extends WithBroker {}

    static class Four extends WithBroker {}

    static class Five extends WithBroker {}

    static class Six extends WithBroker {}

    static class Seven extends WithBroker {}

    static class Eight extends WithBroker {}

    static class Nine extends WithBroker {}

    static class Ten extends WithBroker {}

    public static void main(String[] arguments) {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
        for (Class<?> type : TenClasses.class.getDeclaredClasses()) {
            if (type != WithBroker.class) {
                request.selectors(DiscoverySelectors.selectClass(type));
            }
        }
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), results);
        results.getSummary().printFailuresTo(new PrintWriter(System.err, true));
        System.exit(results.getSummary().getTestsSucceededCount() == 10 ? 0 : 1);
    }
}
