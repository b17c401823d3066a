package io.tidemark.junit5.internal.manners;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.internal.content.secrets.Secrets;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** What one test adds to the report, and its form as a line of a file. */
record TestResult(String test, TestFindings findings) {
    /** Returns the name and the entries of the findings, without the secrets that this JVM knows. */
    String line() {
        StringJoiner line = new StringJoiner(" ").add(URLEncoder.encode(Secrets.KNOWN.hide(test), UTF_8));
        BiConsumer<String, String> entries = (key, text) -> line.add(key).add(URLEncoder.encode(text, UTF_8));
        if (findings.hadHabits()) {
            entries.accept(TestFindings.GIVEN, "true");
        }
        findings.met().forEach(habit -> entries.accept(TestFindings.MET, habit));
        findings.observations().forEach(seen -> seen.about(Secrets.KNOWN.hide(seen.subject()))
                .withCure(Secrets.KNOWN.hide(seen.cure()))
                .publish(entries));
        return line.toString();
    }

    static TestResult parse(String line) {
        List<String> words = Stream.of(line.split(" ", -1))
                .map(word -> URLDecoder.decode(word, UTF_8))
                .toList();
        TestFindings findings = new TestFindings();
        for (int key = 1; key + 1 < words.size(); key += 2) {
            findings.accept(words.get(key), words.get(key + 1));
        }
        return new TestResult(words.get(0), findings);
    }
}
