package io.tidemark.internal.content.fields;

import io.tidemark.internal.support.text.WrittenTime;
import java.time.Instant;
import java.time.ZoneId;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/**
 * Tells a value that follows the clock from one that input has moved. The evidence is the value itself: the clock cannot move it
 * further than the time that has passed.
 *
 * @param nowMs the present, in milliseconds since 1970
 * @param elapsedMs the longest time between the writes of two values that are compared
 */
public record Times(long nowMs, long elapsedMs) {
    private static final long LONGEST_DELIVERY_MS = 60_000;
    private static final double DAY_SECONDS = 86_400;
    private static final double TWENTY_YEARS_SECONDS = 20 * 365 * DAY_SECONDS;

    /** An application may cut the seconds off. */
    private static final double SLACK_SECONDS = 60;

    private static final Pattern EPOCH = Pattern.compile("\\d{10,19}(\\.\\d{1,12})?|\\d\\.\\d{1,20}[eE]\\+?\\d\\d?");

    /** Returns a date or a time in the form of ISO 8601 as whole seconds since 1970. One without a zone counts as UTC. */
    public static OptionalDouble secondsOf(String value) {
        return WrittenTime.parse(value).stream()
                .mapToDouble(time -> time.instant().getEpochSecond())
                .findFirst();
    }

    /** Returns the times for the values of two deliveries of one record. */
    public static Times ofDeliveries() {
        return new Times(System.currentTimeMillis(), LONGEST_DELIVERY_MS);
    }

    /** Also reads a number near the present. Only in milliseconds may it be years away, since other ids and amounts look alike. */
    private OptionalDouble read(String value) {
        if (!EPOCH.matcher(value).matches()) {
            return secondsOf(value);
        }
        double number = Double.parseDouble(value);
        return DoubleStream.of(1, 1e3, 1e6, 1e9)
                .filter(perSecond -> Math.abs(number / perSecond - nowMs / 1e3)
                        < (perSecond == 1e3 ? TWENTY_YEARS_SECONDS : DAY_SECONDS))
                .map(perSecond -> number / perSecond)
                .findFirst();
    }

    public boolean isTime(String value) {
        return read(value).isPresent();
    }

    /** Returns true for the current time, in UTC or in the zone of this JVM. */
    public boolean isNow(String value) {
        double localSeconds = ZoneId.systemDefault()
                .getRules()
                .getOffset(Instant.ofEpochMilli(nowMs))
                .getTotalSeconds();
        return read(value).stream()
                .flatMap(seconds -> DoubleStream.of(seconds, seconds - localSeconds))
                .anyMatch(seconds -> Math.abs(seconds - nowMs / 1e3) <= elapsedMs / 1e3 + SLACK_SECONDS);
    }

    /** Returns true if two values are equal, or are times between which only the clock has moved. */
    public boolean areSame(String one, String other) {
        if (one.equals(other)) {
            return true;
        }
        OptionalDouble first = read(one);
        OptionalDouble second = read(other);
        if (first.isEmpty() || second.isEmpty()) {
            return false;
        }
        double apart = Math.abs(first.getAsDouble() - second.getAsDouble());
        double most = elapsedMs / 1e3 + SLACK_SECONDS;
        boolean hasDate = one.length() > 4 && one.charAt(4) == '-';
        // A run may pass midnight: today's date then moves by a day, and a time of day starts again.
        return apart <= most
                || (hasDate
                        ? apart == DAY_SECONDS && isToday(first.getAsDouble()) && isToday(second.getAsDouble())
                        : one.indexOf(':') > 0 && DAY_SECONDS - apart <= most);
    }

    private boolean isToday(double seconds) {
        return Math.abs(seconds + DAY_SECONDS / 2 - nowMs / 1e3) < DAY_SECONDS * 1.1;
    }
}
