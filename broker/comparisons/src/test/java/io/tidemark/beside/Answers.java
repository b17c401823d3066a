package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** What a broker answers to each step of a script, as text. A refusal is the name of the exception without its text. */
final class Answers {
    private static final int EQUAL_CHARS_SHOWN = 100;

    private final Map<String, String> byStep = new LinkedHashMap<>();

    /** Runs a step and records its result, or how it was refused. */
    void add(String step, Callable<?> request) throws Exception {
        if (byStep.put(step, answer(request)) != null) {
            throw new IllegalArgumentException("There are two steps [" + step + "]");
        }
    }

    private static String answer(Callable<?> request) throws Exception {
        try {
            return String.valueOf(request.call());
        } catch (ExecutionException e) {
            return e.getCause().getClass().getSimpleName();
        } catch (IOException e) {
            return "disconnected";
        }
    }

    void assertEqualTo(Answers byKafka) {
        assertThat(differencesFrom(byKafka)).isEmpty();
    }

    /** Returns both answers to each step to which they differ. */
    Map<String, String> differencesFrom(Answers byKafka) {
        assertThat(byKafka.byStep).as("steps").isNotEmpty();
        Map<String, String> differences = new TreeMap<>();
        byKafka.byStep.forEach((step, answer) -> {
            String ours = byStep.get(step);
            if (!answer.equals(ours)) {
                int start = equalLength(answer, String.valueOf(ours));
                differences.put(step, "\nKafka: " + from(start, answer) + "\nours:  " + from(start, ours) + "\n");
            }
        });
        return differences;
    }

    /** Returns how many characters at the start of long answers can be left out because they are equal. */
    private static int equalLength(String a, String b) {
        int length = 0;
        while (length < Math.min(a.length(), b.length()) && a.charAt(length) == b.charAt(length)) {
            length++;
        }
        return Math.max(0, length - EQUAL_CHARS_SHOWN);
    }

    private static String from(int start, @Nullable String answer) {
        return answer == null || start == 0 ? String.valueOf(answer) : "... " + answer.substring(start);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        byStep.forEach(
                (step, answer) -> text.append(step).append(": ").append(answer).append('\n'));
        return text.toString();
    }
}
