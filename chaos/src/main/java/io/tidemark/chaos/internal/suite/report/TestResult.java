package io.tidemark.chaos.internal.suite.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.internal.content.secrets.Secrets;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** What one test adds to the report, and its form as a line of a file. */
public record TestResult(String test, TestFindings findings) {
    /** Returns the name and the entries of the findings, without the secrets that this JVM knows. */
    public String line() {
        StringJoiner line = new StringJoiner(" ").add(URLEncoder.encode(Secrets.KNOWN.hide(test), UTF_8));
        findings.publishTo((key, text) -> line.add(key).add(URLEncoder.encode(text, UTF_8)));
        return line.toString();
    }

    public static TestResult parse(String line) {
        List<String> words = Stream.of(line.split(" ", -1))
                .map(word -> URLDecoder.decode(word, UTF_8))
                .toList();
        TestFindings findings = new TestFindings();
        for (int key = 1; key + 1 < words.size(); key += 2) {
            findings.accept(words.get(key), words.get(key + 1));
        }
        return new TestResult(words.getFirst(), findings);
    }
}
