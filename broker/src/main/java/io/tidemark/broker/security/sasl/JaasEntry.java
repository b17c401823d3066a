package io.tidemark.broker.security.sasl;

import io.tidemark.broker.config.InvalidConfigException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One entry of a JAAS configuration, as in {@code org.example.LoginModule required username="admin" password="x";}. The
 * module is not loaded; only its options are used.
 *
 * @param module the class name of the login module
 * @param options the options by name
 */
record JaasEntry(String module, SortedMap<String, String> options) {
    private static final List<String> FLAGS = List.of("required", "requisite", "sufficient", "optional");

    JaasEntry {
        options = Collections.unmodifiableSortedMap(options);
    }

    /**
     * Parses the value of {@code sasl.jaas.config}, which has exactly one entry.
     *
     * @param configName the full name of the config, for messages
     * @throws InvalidConfigException if it is malformed. The message does not contain the value
     */
    static JaasEntry parse(String configName, String text) {
        List<String> words = words(configName, text);
        if (words.size() < 3 || !words.getLast().equals(";")) {
            throw malformed(configName, "it must end with a semicolon");
        }
        if (!FLAGS.contains(words.get(1).toLowerCase(Locale.ROOT))) {
            throw malformed(
                    configName,
                    "the class name must be followed by the word required"
                            + (text.contains("\u00A0") ? ", and a no-break space separates no words" : ""));
        }
        SortedMap<String, String> options = new TreeMap<>();
        for (int at = 2; at < words.size() - 1; at += 3) {
            if (at + 3 >= words.size() || !words.get(at + 1).equals("=")) {
                throw malformed(configName, "it must have one entry, whose options have the form name=\"value\"");
            }
            options.put(words.get(at), words.get(at + 2));
        }
        return new JaasEntry(words.get(0), options);
    }

    /** Splits the text into words, quoted values without their quotes, and the signs = and ; */
    private static List<String> words(String configName, String text) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            char sign = text.charAt(at);
            if (Character.isWhitespace(sign)) {
                at++;
            } else if (sign == '=' || sign == ';') {
                words.add(String.valueOf(sign));
                at++;
            } else if (sign == '"' || sign == '\'') {
                StringBuilder value = new StringBuilder();
                at = quoted(configName, text, at, value);
                words.add(value.toString());
            } else {
                int end = at;
                while (end < text.length() && !isEnd(text.charAt(end))) {
                    end++;
                }
                words.add(text.substring(at, end));
                at = end;
            }
        }
        return words;
    }

    private static boolean isEnd(char sign) {
        return Character.isWhitespace(sign) || sign == '=' || sign == ';' || sign == '"' || sign == '\'';
    }

    /** Reads a quoted value, in which a backslash escapes the next character. Returns the position after it. */
    private static int quoted(String configName, String text, int start, StringBuilder value) {
        char quote = text.charAt(start);
        for (int at = start + 1; at < text.length(); at++) {
            char sign = text.charAt(at);
            if (sign == quote) {
                return at + 1;
            }
            if (sign == '\\' && at + 1 < text.length()) {
                at++;
                sign = text.charAt(at);
            }
            value.append(sign);
        }
        throw malformed(configName, "a quote is not closed");
    }

    private static InvalidConfigException malformed(String configName, String problem) {
        return new InvalidConfigException(
                "Config " + configName + " is malformed: " + problem + ". Expected for example"
                        + " org.apache.kafka.common.security.plain.PlainLoginModule required user_alice=\"secret\";");
    }

    /** Returns the module and the names of the options, without their values. */
    @Override
    public String toString() {
        return module + options.keySet();
    }
}
