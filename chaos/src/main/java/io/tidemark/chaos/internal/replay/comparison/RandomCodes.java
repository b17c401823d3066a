package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.result.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds random codes, such as bytes in Base64, in the undisturbed runs. The signs of such a code fall in other places each time, so it
 * has to be one word, and only its difference from the other runs tells it from a text with hyphens.
 */
final class RandomCodes {
    private static final int SHORTEST = 16;

    /** The length of what stands before the code in its phrase, as {@code /tickets/} does. */
    private final Map<Slot, Integer> prefixLengths = new HashMap<>();

    private final Set<String> found = new HashSet<>();

    /** @param index that of a {@linkplain Tokens#phrasesOf phrase} in a value */
    private record Slot(Target target, String path, int index) {}

    RandomCodes(List<List<Entry>> runs) {
        Map<Slot, Map<String, Integer>> firstRuns = new HashMap<>();
        Set<Slot> repeating = new HashSet<>();
        for (int run = 0; run < runs.size(); run++) {
            int current = run;
            for (Entry entry : runs.get(run)) {
                entry.fields().forEach((path, values) -> {
                    for (String value : values) {
                        List<String> phrases = Tokens.phrasesOf(value);
                        for (int index = 0; index < phrases.size(); index++) {
                            Slot slot = new Slot(entry.target(), path, index);
                            if (phrases.get(index).length() >= SHORTEST
                                    && firstRuns
                                                    .computeIfAbsent(slot, first -> new HashMap<>())
                                                    .computeIfAbsent(phrases.get(index), first -> current)
                                            != current) {
                                repeating.add(slot);
                            }
                        }
                    }
                });
            }
        }
        firstRuns.forEach((slot, phrases) -> {
            if (!repeating.contains(slot) && Set.copyOf(phrases.values()).size() > 1) {
                examine(slot, List.copyOf(phrases.keySet()));
            }
        });
    }

    private void examine(Slot slot, List<String> phrases) {
        int prefixLength = lengthOfSharedWords(phrases);
        List<String> codes =
                phrases.stream().map(phrase -> phrase.substring(prefixLength)).toList();
        String first = codes.getFirst();
        if (codes.stream().allMatch(code -> code.length() >= SHORTEST && Tokens.mayBeCode(code))
                && codes.stream().skip(1).allMatch(code -> areUnrelated(first, code))
                && !codes.stream().allMatch(code -> code.endsWith(lastWordOf(first)))) {
            prefixLengths.put(slot, prefixLength);
            found.addAll(codes);
        }
    }

    /** A code may begin with a sign in each run by chance, but hardly with a word and a sign. */
    private static int lengthOfSharedWords(List<String> phrases) {
        String shared = "";
        int length = 0;
        for (String word : Tokens.of(phrases.getFirst())) {
            String longer = shared + word;
            if (!phrases.stream().allMatch(phrase -> phrase.startsWith(longer))) {
                break;
            }
            shared = longer;
            length = shared.length() > 1 && !Character.isLetterOrDigit(word.charAt(0)) ? shared.length() : length;
        }
        return length;
    }

    /** Returns the end of a code from its last sign on, as {@code /pay} in a path; the whole code if that is short. */
    private static String lastWordOf(String code) {
        List<String> words = Tokens.of(code);
        String last = words.getLast();
        return last.length() < 2 || words.size() < 2 ? code : words.get(words.size() - 2) + last;
    }

    private static boolean areUnrelated(String one, String other) {
        int length = Math.min(one.length(), other.length());
        int equal = 0;
        for (int index = 0; index < length; index++) {
            equal += one.charAt(index) == other.charAt(index) ? 1 : 0;
        }
        return 2 * equal < length;
    }

    boolean contains(String word) {
        return found.contains(word);
    }

    /** Splits a value of an undisturbed run into words, and keeps each code whole. */
    List<String> wordsOf(Target target, String path, String value) {
        List<String> words = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        List<String> phrases = prefixLengths.isEmpty() ? List.of(value) : Tokens.phrasesOf(value);
        for (int index = 0; index < phrases.size(); index++) {
            String phrase = phrases.get(index);
            Integer prefixLength = prefixLengths.get(new Slot(target, path, index));
            if (prefixLength == null || phrase.length() < SHORTEST) {
                text.append(phrase);
            } else {
                words.addAll(Tokens.of(text + phrase.substring(0, prefixLength)));
                words.add(phrase.substring(prefixLength));
                text.setLength(0);
            }
        }
        words.addAll(Tokens.of(text.toString()));
        return words;
    }
}
