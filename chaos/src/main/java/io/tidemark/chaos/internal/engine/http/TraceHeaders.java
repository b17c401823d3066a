package io.tidemark.chaos.internal.engine.http;

import java.util.regex.Pattern;

/** The headers of distributed tracing, which are new in each attempt and have no effect. */
public final class TraceHeaders {
    /** Those of W3C Trace Context, Zipkin, Jaeger and some vendors, as a regular expression. Baggage is data of the application. */
    public static final String NAMES =
            "(?:elasticapm|elastic-apm-)?traceparent|tracestate|b3|x-b3-\\w+|uber-trace-id|sentry-trace"
                    + "|x-amzn-trace-id|x-cloud-trace-context|x-datadog-[\\w-]+";

    private static final Pattern NAME = Pattern.compile(NAMES, Pattern.CASE_INSENSITIVE);

    private TraceHeaders() {}

    public static boolean contains(String header) {
        return NAME.matcher(header).matches();
    }
}
