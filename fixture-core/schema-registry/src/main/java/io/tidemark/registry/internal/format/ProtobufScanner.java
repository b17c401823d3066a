package io.tidemark.registry.internal.format;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prepares a .proto file for Wire's parser. Wire loses escapes when it reads and writes strings, differently in each
 * release, so it gets a placeholder such as {@code "@3"} for each string. It gets no comments, and only the notations of
 * numbers that it reads like protoc. Lines keep their numbers.
 */
final class ProtobufScanner {
    private static final Pattern TOKEN = Pattern.compile("-?[0-9.]++[eE]\\+[0-9]++|[\\w.-]++|.", Pattern.DOTALL);
    private static final Pattern OCTAL = Pattern.compile("-?0[0-7]{1,22}");
    private static final Pattern NEGATIVE_HEX = Pattern.compile("-0[xX]\\p{XDigit}{1,16}");
    private static final int LEVELS_OF_A_TOKEN = 4;
    private static final Set<String> BEFORE_FILE_NAMES = Set.of("syntax", "import", "public", "weak");

    private final String source;
    private final StringBuilder masked = new StringBuilder();
    private final List<ProtobufString> strings = new ArrayList<>();
    private final Set<String> words = new LinkedHashSet<>();
    private final boolean isLimited;
    private String lastWord = "";
    private int position;
    private int tokenCount;
    private int declarationCount;
    private int topLevelCount;
    private int depth;

    /** @param isLimited true to refuse a file that is beyond the {@link SchemaLimits} */
    ProtobufScanner(String text, boolean isLimited) {
        this.source = text.replace("\r\n", "\n").replace('\r', '\n');
        this.isLimited = isLimited;
        Matcher token = TOKEN.matcher(source);
        while (skipSpace()) {
            if (isAtQuote()) {
                scanString();
            } else if (token.find(position)) {
                scan(token.group());
                position = token.end();
            }
            // Wire indents a token by its depth, and copies it at each level.
            tokenCount += 1 + Math.max(0, depth) / LEVELS_OF_A_TOKEN;
            require(tokenCount, SchemaLimits.MAX_TOKENS, "tokens, of which deeply nested ones count several times");
        }
    }

    String masked() {
        return masked.toString();
    }

    /** Returns the strings, in the order of the numbers in their placeholders. */
    List<ProtobufString> strings() {
        return strings;
    }

    /** Returns the names and keywords. */
    Set<String> words() {
        return words;
    }

    /** Returns false at the end of the file. */
    private boolean skipSpace() {
        while (position < source.length()) {
            int end = position + 1;
            if (source.startsWith("//", position)) {
                end = source.indexOf('\n', position) < 0 ? source.length() : source.indexOf('\n', position);
            } else if (source.startsWith("/*", position)) {
                end = source.indexOf("*/", position + 2) + 2;
                if (end < 2) {
                    throw invalid("a comment without an end");
                }
            } else if (" \t\n\f\u000b".indexOf(source.charAt(position)) < 0) {
                return true;
            }
            for (; position < end; position++) {
                masked.append(source.charAt(position) == '\n' ? '\n' : ' ');
            }
        }
        return false;
    }

    private boolean isAtQuote() {
        return source.charAt(position) == '"' || source.charAt(position) == '\'';
    }

    /** Strings that follow each other are one string. */
    private void scanString() {
        int start = masked.length();
        StringBuilder text = new StringBuilder();
        do {
            int end = position + 1;
            while (end < source.length() && source.charAt(end) != source.charAt(position)) {
                end += source.charAt(end) == '\\' ? 2 : 1;
            }
            if (end >= source.length()) {
                throw invalid("a string without an end");
            }
            text.append(
                    ProtobufString.parse(source.substring(position + 1, end)).text());
            position = end + 1;
        } while (skipSpace() && isAtQuote());
        if (BEFORE_FILE_NAMES.contains(lastWord) && text.indexOf("\\") < 0 && text.indexOf("@") < 0) {
            masked.insert(start, "\"" + text + "\"");
        } else {
            masked.insert(start, "\"@" + strings.size() + "\"");
            strings.add(new ProtobufString(text.toString()));
        }
    }

    private void scan(String token) {
        char first = token.charAt(0);
        if (first < ' ' || first > '~' || first == '@') {
            throw invalid(String.format(
                    Locale.ROOT, "the character U+%04X outside of a string or comment", token.codePointAt(0)));
        }
        if (token.equals("edition") && tokenCount == 0) {
            throw editionsAreRefused();
        }
        require(token.length(), SchemaLimits.MAX_NAME_CHARS, "characters in a name");
        if (Character.isLetter(first) || first == '_') {
            words.add(token);
            lastWord = token;
        } else if (first == '{' || first == '[' || first == '<') {
            require(++depth, SchemaLimits.MAX_PROTOBUF_DEPTH, "levels of nesting");
        } else if (first == '}' || first == ']' || first == '>') {
            depth--;
        }
        if (first == ';' || first == '{') {
            require(++declarationCount, SchemaLimits.MAX_PROTOBUF_DECLARATIONS, "declarations");
        }
        if (first == '{' && depth == 1) {
            require(++topLevelCount, SchemaLimits.MAX_TOP_LEVEL_TYPES, "types at the top level of a file");
        }
        masked.append(plainNumber(token));
    }

    private static String plainNumber(String token) {
        if (OCTAL.matcher(token).matches()) {
            return new BigInteger(token, 8).toString();
        }
        if (NEGATIVE_HEX.matcher(token).matches()) {
            return new BigInteger(token.substring(3), 16).negate().toString();
        }
        return token.length() > 1 ? token.replace("+", "") : token;
    }

    static IllegalArgumentException editionsAreRefused() {
        return new IllegalArgumentException("editions are not supported by Wire's parser, which Confluent's registry"
                + " uses too; write [syntax = \"proto3\";] or [syntax = \"proto2\";]");
    }

    private void require(int count, int max, String what) {
        if (isLimited) {
            SchemaLimits.require(count, max, what);
        }
    }

    private IllegalArgumentException invalid(String what) {
        long line = source.chars().limit(position).filter(sign -> sign == '\n').count() + 1;
        return new IllegalArgumentException("line " + line + " has " + what);
    }
}
