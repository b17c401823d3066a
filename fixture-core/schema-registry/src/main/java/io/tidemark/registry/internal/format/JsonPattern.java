package io.tidemark.registry.internal.format;

import io.tidemark.broker.pattern.BoundedPattern;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates a regular expression of JSON Schema, whose syntax is that of ECMAScript, to Java's syntax. */
final class JsonPattern {
    private static final Pattern TOKEN = Pattern.compile(
            "\\\\[pP]\\{(?:gc=|General_Category=)?([\\w=]++)}|\\\\[ux]\\{(\\p{XDigit}++)}|\\\\."
                    + "|\\[\\^?]?|\\{\\d++(?:,\\d*+)?}|[]{&]",
            Pattern.DOTALL);

    /** Unicode's long names of general categories. */
    private static final Map<String, String> CATEGORIES = pairs("""
            Letter L Cased_Letter LC Uppercase_Letter Lu Lowercase_Letter Ll Titlecase_Letter Lt Modifier_Letter Lm
            Other_Letter Lo Mark M Combining_Mark M Nonspacing_Mark Mn Spacing_Mark Mc Enclosing_Mark Me Number N
            Decimal_Number Nd digit Nd Letter_Number Nl Other_Number No Punctuation P punct P Connector_Punctuation Pc
            Dash_Punctuation Pd Open_Punctuation Ps Close_Punctuation Pe Initial_Punctuation Pi Final_Punctuation Pf
            Other_Punctuation Po Symbol S Math_Symbol Sm Currency_Symbol Sc Modifier_Symbol Sk Other_Symbol So
            Separator Z Space_Separator Zs Line_Separator Zl Paragraph_Separator Zp Other C Control Cc cntrl Cc
            Format Cf Surrogate Cs Private_Use Co Unassigned Cn Any all
            Alphabetic IsAlphabetic Lowercase IsLowercase Uppercase IsUppercase White_Space IsWhite_Space
            Ideographic IsIdeographic Assigned IsAssigned Hex_Digit IsHex_Digit ASCII_Hex_Digit XDigit Emoji IsEmoji
            ID_Start javaUnicodeIdentifierStart ID_Continue javaUnicodeIdentifierPart
            """);

    private boolean isInClass;

    private JsonPattern() {}

    /** @throws java.util.regex.PatternSyntaxException if it is invalid or too large */
    static BoundedPattern compile(String pattern) {
        JsonPattern translation = new JsonPattern();
        return BoundedPattern.ofJava(
                TOKEN.matcher(pattern).replaceAll(token -> Matcher.quoteReplacement(translation.translate(token))));
    }

    private String translate(MatchResult found) {
        String token = found.group();
        if (found.group(1) != null) {
            return token.substring(0, 3) + CATEGORIES.getOrDefault(found.group(1), found.group(1)) + "}";
        }
        if (found.group(2) != null) {
            return "\\x{" + found.group(2) + "}";
        }
        if (token.startsWith("[") && !isInClass) {
            isInClass = !token.endsWith("]");
            return isInClass ? token : token.equals("[]") ? "[^\\s\\S]" : "[\\s\\S]";
        }
        if (token.startsWith("[") || token.equals("]")) {
            isInClass = isInClass && !token.endsWith("]");
        }
        return token.startsWith("[") || token.equals("{") || token.equals("&") ? "\\" + token : token;
    }

    private static Map<String, String> pairs(String text) {
        String[] words = text.strip().split("\\s+", -1);
        Map<String, String> pairs = new HashMap<>();
        for (int index = 0; index < words.length; index += 2) {
            pairs.put(words[index], words[index + 1]);
        }
        return Map.copyOf(pairs);
    }
}
