package io.tidemark.internal.content.fields;

import java.util.Locale;
import java.util.regex.Pattern;

/** Tells what the words in the name of a column, a table or a topic suggest. Alone, that is only a reason to ask. */
public final class Names {
    private static final Pattern BOOKKEEPING = Pattern.compile(
            ".*_(version|revision|rev|optlock|etag|timestamp|ts|nanos|millis|latency|elapsed|attempts?|retry|retries|duplicates?"
                    + "|redeliveries|delivery_count|seen|next_val|locked)_.*|.*_(at|time|date|updated|modified|ms|ver)_");
    private static final Pattern GENERATED = Pattern.compile(
            ".*(passw|passcode|secret|token|credential|apikey|_(pass|pwd?|pin|otp|key|salt|hash|code|cv[cv]|ssn|card|pan)_).*");
    private static final Pattern ABOUT_DELIVERIES = Pattern.compile(
            ".*_(dlt|dlq|dead|deadletters?|retry|retries|errors?|failures?|duplicates?|attempts?|audit|aud|revinfo|logs?)_.*");

    private static final Pattern ID = Pattern.compile(
            ".*_(ids?|uuid|key|no|nr|num|number|seq|sequence|serial|ref|reference|offset|nonce|random)_");

    private static final Pattern WORKER =
            Pattern.compile(".*_(instance|host|hostname|node|pod|thread|worker|consumer|tries|by)_(id_|name_)?");

    private static final Pattern FAILURE =
            Pattern.compile(".*_(dlt|dlq|dead|deadletters?|err|errors?|exceptions?|fail|failed"
                    + "|failures?|reject|rejected|rejects|rejections?|refused|declined|denied|invalid|poison)_.*");
    private static final Pattern EXPLANATION = Pattern.compile(".*_(reason|cause|stacktrace|stack_trace)_.*");
    private static final Pattern IDEMPOTENCY_KEY = Pattern.compile(
            ".*(idempoten|dedup|_(request|message|msg|event|transaction|txn|external|operation)_(id|key)_|_(client_token|nonce|reference)_).*");
    private static final Pattern OF_AN_ATTEMPT = Pattern.compile(
            "_header_.*|.*_(trace|traceid|traceparent|span|correlation|nonce|signature|(request|message|msg|event)_id)_.*|_value_id_");
    private static final Pattern READING = Pattern.compile(
            ".*_(graphql|query|search|lookup|find|get|list|token|introspect|validate|verify|check|quote|rpc)_.*");
    private static final Pattern LOCK = Pattern.compile(".*(lock|lease|claim|in_flight|inflight).*");

    private Names() {}

    /** Returns true for a name or a value that speaks of an error or a refusal. */
    public static boolean isAboutFailure(String name) {
        return FAILURE.matcher(words(name)).matches();
    }

    /** Returns true for a field that may hold the text of an error. */
    public static boolean isErrorText(String name) {
        return isAboutFailure(name) || EXPLANATION.matcher(words(name)).matches();
    }

    /** Returns true for a field by which a service may recognize a repeated request. */
    public static boolean isIdempotencyKey(String path) {
        return IDEMPOTENCY_KEY.matcher(words(path)).matches();
    }

    /** Returns true for a field that may identify a single attempt to send, as the id of a trace does. */
    public static boolean isOfAnAttempt(String path) {
        return OF_AN_ATTEMPT.matcher(words(path)).matches();
    }

    /** Returns true for the path of a request that may only read. */
    public static boolean isReading(String name) {
        return READING.matcher(words(name)).matches();
    }

    public static boolean isLock(String name) {
        return LOCK.matcher(words(name)).matches();
    }

    /** Returns true for a column that an idempotent listener may change each time. */
    public static boolean isBookkeeping(String column) {
        return BOOKKEEPING.matcher(words(column)).matches();
    }

    /** Returns true for a column whose value may be random, such as a salted hash. */
    public static boolean mayBeGenerated(String name) {
        return GENERATED.matcher(words(name)).matches();
    }

    /** Returns true for a field that says which instance has done the work, or at which attempt. */
    public static boolean isOfWorker(String name) {
        return WORKER.matcher(words(name)).matches();
    }

    public static boolean isId(String name) {
        return ID.matcher(words(name)).matches();
    }

    /** Returns why one more entry in a table or topic may be right; empty if its name gives no reason. */
    public static String doubtAbout(String name) {
        return ABOUT_DELIVERIES.matcher(words(name)).matches()
                ? "by its name, it may be meant to record each attempt"
                : "";
    }

    private static String words(String name) {
        return "_" + name.replaceAll("(?<=[a-z])(?=[A-Z])|[^A-Za-z]+", "_").toLowerCase(Locale.ROOT) + "_";
    }
}
