package io.tidemark.chaos.exactlyonce;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the ids that identify a message, and gives each a form. Other ids, such as that of a customer, refer to something that exists. */
record ExampleIds(String topic, List<ExampleField> fields) {
    private static final Pattern OF_THE_EVENT =
            Pattern.compile("(event|message|msg|request|transaction|txn?|correlation)?(id|uuid)|idempotencykey");
    private static final Pattern BARE = Pattern.compile("id|uuid|guid|ulid|oid");
    private static final Pattern OF_THE_ENVELOPE = Pattern.compile(
            "(event|message|command|aggregate|entity)(id|uuid|guid|ulid)|(idempoten(cy|ce|t)|(message)?dedup(e|lication)?)(id|key|token)");
    private static final Pattern ENVELOPE = Pattern.compile(
            "|data|payload|detail|body|content|messages?|events?|records?|object|entity|meta|metadata|headers?|envelope|before|after|fulldocument|documentkey");

    /** The JSON of Avro, of Protobuf and of MongoDB puts a value into an object with one of these names. */
    private static final Set<String> WRAPPERS = Set.of("string", "long", "int", "value", "oid", "numberlong");

    private static final Pattern TYPE = Pattern.compile("(event|message|detail|aggregate)?type|eventname|table");
    private static final int LONGEST_ID = 200;
    private static final int SHORTEST_UNIQUE = 6;

    /**
     * Returns the forms for the outermost ids of the value. A described output finds the number of its input in them.
     *
     * @param isKept true for an id that stays as the test has written it
     */
    Map<ExampleField, String> outermost(Predicate<ExampleField> isKept) {
        Map<ExampleField, String> forms = new HashMap<>();
        for (ExampleField field : fields) {
            String name = letters(field.name());
            boolean isOwn = OF_THE_EVENT.matcher(name).matches()
                    ? field.path().stream()
                                    .filter(step -> !step.equals(ExampleField.ELEMENT))
                                    .count()
                            == 2
                    : isNamedAfter(letters(topic), name);
            if (isOwn
                    && field.isIn("value")
                    && !isKept.test(field)
                    && field.name().matches("[\\w-]+")
                    && field.text().length() <= LONGEST_ID
                    && !field.path().contains(ExampleField.EMBEDDED)) {
                forms.put(field, Placeholders.appendedTo(field.text()));
            }
        }
        Map<String, String> byId = byId(forms);
        fields.stream()
                .filter(field -> field.isWhole() && byId.containsKey(field.text()))
                .forEach(field -> forms.put(field, Placeholders.appendedTo(field.text())));
        return forms;
    }

    /**
     * Returns the forms for the ids in all envelopes and headers, and for their copies.
     *
     * @param isValueNumbered true if the test has said itself where the number belongs in the value
     */
    Map<ExampleField, String> all(boolean isValueNumbered) {
        String subject = letters(topic)
                + fields.stream()
                        .filter(field -> {
                            List<String> names = namesOf(field);
                            return TYPE.matcher(last(names)).matches() && isInEnvelope(names, "source");
                        })
                        .map(field -> " " + letters(field.text()))
                        .collect(Collectors.joining());
        List<ExampleField> free = fields.stream()
                .filter(field -> !field.text().isEmpty() && !Placeholders.areIn(field.text()))
                .toList();
        Map<ExampleField, String> forms = new HashMap<>();
        free.stream()
                .filter(field -> field.isIn("header") || (field.isIn("value") && !isValueNumbered))
                .filter(field -> field.text().length() <= LONGEST_ID && isOwn(field, subject))
                .forEach(field -> forms.put(field, Placeholders.fittedInto(field.text())));
        Map<String, String> byId = byId(forms);
        free.forEach(field -> asCopy(field, byId).ifPresent(form -> forms.putIfAbsent(field, form)));
        return forms;
    }

    private static Map<String, String> byId(Map<ExampleField, String> forms) {
        Map<String, String> byId = new TreeMap<>();
        forms.forEach((field, form) -> byId.put(field.text(), form));
        return byId;
    }

    /** A short id such as 1 is also a quantity or a version by chance. */
    private static Optional<String> asCopy(ExampleField field, Map<String, String> byId) {
        String text = field.text();
        if (byId.containsKey(text) && (field.isIn("key") || !text.chars().allMatch(Character::isDigit))) {
            return Optional.of(byId.get(text));
        }
        String form = text;
        for (Map.Entry<String, String> id : byId.entrySet()) {
            if (id.getKey().length() >= SHORTEST_UNIQUE && form.contains(id.getKey())) {
                form = form.replaceAll(
                        "(?<!\\p{Alnum})" + Pattern.quote(id.getKey()) + "(?![\\p{Alnum}$])",
                        Matcher.quoteReplacement(id.getValue()));
            }
        }
        return form.equals(text) ? Optional.empty() : Optional.of(form);
    }

    private static boolean isOwn(ExampleField field, String subject) {
        List<String> names = namesOf(field);
        String name = last(names);
        if (names.isEmpty()) {
            return Placeholders.isUuid(field.text());
        }
        if (Stream.of(BARE, OF_THE_EVENT, OF_THE_ENVELOPE)
                .anyMatch(kind -> kind.matcher(name).matches())) {
            return isInEnvelope(names, subject);
        }
        // Spring names the class of a value in __TypeId__.
        return !field.name().startsWith("__") && isNamedAfter(subject, name);
    }

    private static boolean isInEnvelope(List<String> names, String subject) {
        return names.subList(0, names.size() - 1).stream()
                .allMatch(outer -> ENVELOPE.matcher(outer).matches()
                        || WRAPPERS.contains(outer)
                        || (outer.length() > 2 && subject.contains(outer)));
    }

    private static boolean isNamedAfter(String subject, String name) {
        String stem = name.replaceFirst("(id|uuid|number|no)$", "");
        return !stem.equals(name) && stem.length() > 2 && subject.contains(stem);
    }

    private static List<String> namesOf(ExampleField field) {
        List<String> names = field.path().stream()
                .skip(1)
                .map(name -> letters(field.isIn("header") ? name.replaceFirst("(?i)^(ce|x|kafka)[_-]", "") : name))
                .toList();
        return names.size() > 1 && WRAPPERS.contains(last(names)) ? names.subList(0, names.size() - 1) : names;
    }

    private static String last(List<String> names) {
        return names.isEmpty() ? "" : names.getLast();
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }
}
