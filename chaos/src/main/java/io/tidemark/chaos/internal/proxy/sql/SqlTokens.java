package io.tidemark.chaos.internal.proxy.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The words and signs of one statement without values. A position outside of it has the empty word. */
final class SqlTokens {
    private static final Pattern TOKEN =
            Pattern.compile("(?:\"[^\"]*+\")++|(?:`[^`]*+`)++|[\\w$\\P{ASCII}]++|[<>!:]=|\\S");

    private final List<String> tokens;

    private SqlTokens(List<String> tokens) {
        this.tokens = tokens;
    }

    /** Splits a text at its semicolons. */
    static List<SqlTokens> statementsOf(String sql) {
        return new SqlTokens(
                        TOKEN.matcher(sql).results().map(MatchResult::group).toList())
                .split(Set.of(";"));
    }

    int size() {
        return tokens.size();
    }

    /** Returns a token in lower case, with its quotes. */
    String word(int index) {
        return index < 0 || index >= size() ? "" : tokens.get(index).toLowerCase(Locale.ROOT);
    }

    boolean isName(int index) {
        String word = word(index);
        return !word.isEmpty() && (isQuoted(index) || Character.isJavaIdentifierPart(word.charAt(0)));
    }

    private boolean isQuoted(int index) {
        return word(index).length() > 1 && "\"`".indexOf(word(index).charAt(0)) >= 0;
    }

    /** Returns a name without its quotes. */
    String name(int index) {
        String token = tokens.get(index);
        String quote = token.substring(0, 1);
        return isQuoted(index) ? token.substring(1, token.length() - 1).replace(quote + quote, quote) : token;
    }

    /** Returns the position of the last part of the name that begins here, as in {@code shop.payment}. */
    int lastPart(int index) {
        int last = index;
        while (word(last + 1).equals(".") && isName(last + 2)) {
            last += 2;
        }
        return last;
    }

    /** Returns the name that begins here, with the part before its last one. */
    SqlName qualified(int index) {
        int last = lastPart(index);
        return new SqlName(last > index ? name(last - 2) : "", name(last), isQuoted(last));
    }

    /** Returns the first position from this one on that has none of these words. */
    int skip(int index, Set<String> words) {
        int next = index;
        while (words.contains(word(next))) {
            next++;
        }
        return next;
    }

    /** Returns the position of the next of these words outside of parentheses, or else the end of the enclosing ones. */
    int find(int from, Set<String> words) {
        int depth = 0;
        for (int index = from; index < size(); index++) {
            String word = word(index);
            if (depth == 0
                    && (word.equals(")")
                            || (words.contains(word) && !word(index - 1).equals(".")))) {
                return index;
            }
            depth += word.equals("(") || word.equals("[") ? 1 : word.equals(")") || word.equals("]") ? -1 : 0;
        }
        return size();
    }

    SqlTokens part(int from, int to) {
        int end = Math.min(to, size());
        return new SqlTokens(tokens.subList(Math.min(from, end), end));
    }

    /** Splits it at these words outside of parentheses. No part is empty. */
    List<SqlTokens> split(Set<String> words) {
        List<SqlTokens> parts = new ArrayList<>();
        int from = 0;
        while (from < size()) {
            int to = find(from, words);
            if (to > from) {
                parts.add(part(from, to));
            }
            from = to + 1;
        }
        return parts;
    }
}
