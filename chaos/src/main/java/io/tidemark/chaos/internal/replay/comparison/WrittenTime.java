package io.tidemark.chaos.internal.replay.comparison;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads the instant that a word stands for. */
final class WrittenTime {
    private static final Pattern CALENDAR = Pattern.compile(
            "(2\\d{3})-?(\\d\\d)-?(\\d\\d)[T ]?(\\d\\d)(?::|(?=\\d{4}(?:\\d{3})?$))(\\d\\d)(?::?(\\d\\d)[.,]?(\\d*+))?(Z|[+-][\\d:]++)?");
    private static final Pattern SINCE_1970 =
            Pattern.compile("[12](?:\\d{9}(?:\\d{3}|\\d{6}|\\.\\d+)?|\\.\\d+[eE]\\+?(?:9|12))");

    private WrittenTime() {}

    /** Returns the seconds since 1970. A time without a zone has two readings: in UTC, and in the zone of this JVM. Other words have none. */
    static List<Long> readingsOf(String word) {
        return instantsOf(word).stream().map(Instant::getEpochSecond).toList();
    }

    /** Returns the same readings with their fraction. */
    static List<Instant> instantsOf(String word) {
        if (SINCE_1970.matcher(word).matches()) {
            BigDecimal seconds = new BigDecimal(word);
            while (seconds.doubleValue() > 1e10) {
                seconds = seconds.movePointLeft(3);
            }
            return List.of(Instant.EPOCH.plusNanos(seconds.movePointRight(9).longValue()));
        }
        Matcher time = CALENDAR.matcher(word);
        if (!time.matches()) {
            return List.of();
        }
        int[] parts = IntStream.rangeClosed(1, 6)
                .map(group -> Integer.parseInt(Objects.toString(time.group(group), "0")))
                .toArray();
        int nanos = new BigDecimal("0." + Objects.toString(time.group(7), ""))
                .movePointRight(9)
                .intValue();
        try {
            LocalDateTime local = LocalDateTime.of(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5], nanos);
            return time.group(8) != null
                    ? List.of(local.toInstant(ZoneOffset.of(time.group(8))))
                    : List.of(
                            local.toInstant(ZoneOffset.UTC),
                            local.atZone(ZoneId.systemDefault()).toInstant());
        } catch (DateTimeException e) {
            return List.of();
        }
    }
}
