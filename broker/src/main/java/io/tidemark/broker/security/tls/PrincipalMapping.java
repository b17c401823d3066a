package io.tidemark.broker.security.tls;

import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.pattern.BoundedPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Maps the distinguished name of a client's certificate to the name of its principal by the rules in
 * {@code ssl.principal.mapping.rules} (KIP-371). The first rule that matches the whole name applies.
 *
 * @param rules the rules, as in {@code RULE:^CN=(.*?),.*$/$1/L} or {@code DEFAULT}
 */
record PrincipalMapping(List<Rule> rules) {
    /** A slash ends a part of a rule unless it follows a backslash. */
    private static final Pattern RULE =
            Pattern.compile("\\s*(?:(DEFAULT)|RULE:((?:\\\\.|[^\\\\/])*+)/((?:\\\\.|[^\\\\/])*+)/([LU]?))\\s*(?:,|$)");

    PrincipalMapping {
        rules = List.copyOf(rules);
    }

    /** @throws InvalidConfigException if a rule is malformed */
    static PrincipalMapping parse(String text) {
        List<Rule> rules = new ArrayList<>();
        Matcher rule = RULE.matcher(text);
        int start = 0;
        while (start < text.length()) {
            if (!rule.find(start) || rule.start() != start) {
                throw new InvalidConfigException("Config ssl.principal.mapping.rules is [" + text
                        + "]; expected DEFAULT or RULE:pattern/replacement/ with an optional L or U, at ["
                        + text.substring(start) + "]");
            }
            rules.add(rule.group(1) != null ? Rule.DEFAULT : Rule.of(rule.group(2), rule.group(3), rule.group(4)));
            start = rule.end();
        }
        return new PrincipalMapping(rules);
    }

    /** Returns the principal's name, or null if no rule matches. */
    @Nullable
    String apply(String distinguishedName) {
        for (Rule rule : rules) {
            BoundedPattern pattern = rule.pattern;
            if (pattern == null) {
                return distinguishedName;
            }
            if (pattern.matches(distinguishedName)) {
                return rule.letters.apply(pattern.replaceFirst(distinguishedName, rule.replacement));
            }
        }
        return null;
    }

    /** One rule: names that match the whole pattern are replaced. Without a pattern, all stay as they are. */
    record Rule(@Nullable BoundedPattern pattern, String replacement, Letters letters) {
        static final Rule DEFAULT = new Rule(null, "", Letters.UNCHANGED);

        static Rule of(String pattern, String replacement, String letters) {
            try {
                BoundedPattern compiled = BoundedPattern.ofJava(pattern);
                return new Rule(
                        compiled,
                        literalDollars(replacement, compiled.groupCount()),
                        letters.isEmpty() ? Letters.UNCHANGED : letters.equals("L") ? Letters.LOWER : Letters.UPPER);
            } catch (PatternSyntaxException e) {
                throw new InvalidConfigException("Config ssl.principal.mapping.rules has a pattern [" + e.getPattern()
                        + "]; expected a regular expression: " + e.getDescription());
            }
        }

        /** Escapes references to groups that the pattern does not have. */
        private static String literalDollars(String replacement, int groups) {
            return Pattern.compile("\\$(?!\\d)|\\$(\\d)")
                    .matcher(replacement)
                    .replaceAll(found -> found.group(1) != null && Integer.parseInt(found.group(1)) <= groups
                            ? Matcher.quoteReplacement(found.group())
                            : Matcher.quoteReplacement("\\" + found.group()));
        }
    }

    /** The case of the letters in a name. */
    enum Letters {
        UNCHANGED,
        LOWER,
        UPPER;

        String apply(String name) {
            return switch (this) {
                case UNCHANGED -> name;
                case LOWER -> name.toLowerCase(Locale.ENGLISH);
                case UPPER -> name.toUpperCase(Locale.ENGLISH);
            };
        }
    }
}
