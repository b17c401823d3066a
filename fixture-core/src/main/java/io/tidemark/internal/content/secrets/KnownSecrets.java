package io.tidemark.internal.content.secrets;

import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonArray;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.broker.text.JsonValue.JsonString;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord;
import java.io.File;
import java.text.ParseException;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers each value that has been a secret in one place, so that {@link Secrets#KNOWN} hides it in all others. The values belong to
 * the JVM, because its environment does, and because one report covers all of its clusters. Thread-safe.
 */
public final class KnownSecrets {
    /** Each record may have its own token. When so much has come after a secret of data, it may be forgotten. */
    private static final int MOST_CHARS = 4 << 20;

    private static final int LONGEST_SECRET = 8 << 10;

    /** Parts a list, a login or cookies. */
    private static final Pattern BETWEEN_PARTS = Pattern.compile("[\\s\"'\\\\,;:=&\\[\\]{}]++");

    /** Most values need no search for forms, which is slow. */
    private static final Pattern MAY_HAVE_A_FORM = Pattern.compile("[=<\"']|:[/ ]");

    /** It names only code. A retry topic may have thousands of records, each with a stack trace in a header. */
    private static final Pattern STACK_FRAME = Pattern.compile("\n\tat [\\w.$/<>]++\\([\\w. ]++(?::\\d++)?\\)");

    private static final SecretValues OF_SETTINGS = new SecretValues();

    /** The newer and the older half. */
    private static final AtomicReference<List<SecretValues>> OF_DATA =
            new AtomicReference<>(List.of(new SecretValues(), new SecretValues()));

    /** The last search of each long setting. Each start of an application has the class path again. */
    private static final Map<String, String> SEARCHED = new ConcurrentHashMap<>();

    private static final int LONG_SETTING = 1_000;

    static {
        System.getenv().forEach(KnownSecrets::noteSetting);
        noteSystemProperties();
    }

    private KnownSecrets() {}

    public static void noteSystemProperties() {
        Properties all = System.getProperties();
        all.stringPropertyNames().forEach(name -> noteSetting(name, all.getProperty(name, "")));
    }

    /** Notes values that a config has shown to be secrets. */
    public static void noteAll(Collection<String> secrets) {
        secrets.stream().filter(value -> !Secrets.isOfSetting(value)).forEach(value -> add(value, OF_SETTINGS::add));
    }

    /** Returns true if the name of a setting says that its value is a secret, or has one. */
    public static boolean isSecretSetting(String name) {
        return SecretName.of(name).isOfApplicationSetting()
                || SecretName.of(name).isOfWebhook();
    }

    /** Notes the secrets in a property, a variable of the environment, or a config of a client. */
    public static void noteSetting(String name, String value) {
        if (value.length() >= SecretValues.SHORTEST && !value.equals(SEARCHED.get(name))) {
            // The variable PWD is a folder, and a property may name the file that has the secret.
            boolean isSecret = SecretName.of(name).isOfApplicationSetting() && !new File(value).exists();
            note(name, value, isSecret, OF_SETTINGS::add);
            if (value.length() >= LONG_SETTING) {
                SEARCHED.put(name, value);
            }
        }
    }

    public static void noteRecord(ReplicaRecord record) {
        String key = ReplicaRecords.exactKey(record);
        String value = ReplicaRecords.exactValue(record);
        noteContent("key", key);
        noteContent("value", value);
        if (key != null && value != null && value.length() >= SecretValues.SHORTEST && NamedValues.namesSecret(key)) {
            addWithParts(value, KnownSecrets::addOfData);
        }
        // Spring adds the same headers again at each attempt.
        record.headers().stream()
                .distinct()
                .forEach(header ->
                        noteContent(header.name(), header.value() == null ? null : RecordText.shown(header.value())));
    }

    /** Notes the secrets in a part of a record or a request, or in a cell of a table. */
    public static void noteContent(String name, @Nullable String content) {
        if (content == null || content.length() < SecretValues.SHORTEST) {
            return;
        }
        if (content.stripLeading().startsWith("{") || content.stripLeading().startsWith("[")) {
            try {
                noteJson(name, JsonReader.readLeniently(content));
                return;
            } catch (ParseException e) {
                // It is a text like any other.
            }
        }
        note(name, content, SecretName.of(name).isOfSecretData(), KnownSecrets::addOfData);
    }

    private static void noteJson(String name, JsonValue value) {
        if (value instanceof JsonObject object) {
            String ofPair = object.fields().stream()
                    .filter(field -> SecretRule.NAMES_OF_PAIRS.contains(field.getKey()))
                    .map(Map.Entry::getValue)
                    .flatMap(named -> named instanceof JsonString string ? Stream.of(string.text()) : Stream.empty())
                    .findFirst()
                    .orElse(name);
            // Avro wraps a value that may be null in the name of its type.
            object.fields()
                    .forEach(field -> noteJson(
                            SecretRule.VALUES_OF_PAIRS.contains(field.getKey())
                                    ? ofPair
                                    : field.getKey().equals("string") ? name : field.getKey(),
                            field.getValue()));
        } else if (value instanceof JsonArray array) {
            array.elements().forEach(element -> noteJson(name, element));
        } else {
            noteContent(name, value instanceof JsonString string ? string.text() : value.toString());
        }
    }

    /** Notes what has the form of a secret in free text, such as a log. */
    public static void noteText(String text) {
        noteForms(text, SecretForms.IN_TEXT.find(text));
    }

    static void noteForms(String text, List<SecretForms.Span> found) {
        noteForms(text, found, KnownSecrets::addOfData);
    }

    /** Notes a part of an address that entitles whoever knows it, if it is no word, number or counted name. */
    public static void noteIfRandom(String part) {
        if (SecretRule.looksRandom(part)) {
            add(part, KnownSecrets::addOfData);
        }
    }

    private static void note(String name, String value, boolean isSecret, Consumer<String> known) {
        if (SecretName.of(name).isOfWebhook()) {
            Stream.of(value.replaceFirst("^\\w++://[^/]*+", "").split("[/?&=]"))
                    .filter(SecretRule::looksRandom)
                    .forEach(part -> add(part, known));
        }
        if (isSecret) {
            addWithParts(value, known);
            return;
        }
        String text = STACK_FRAME.matcher(value).replaceAll("");
        if (MAY_HAVE_A_FORM.matcher(text).find() || SecretRule.looksRandom(text)) {
            noteForms(text, SecretForms.IN_TEXT.find(text), known);
        }
    }

    private static void noteForms(String text, List<SecretForms.Span> found, Consumer<String> known) {
        for (SecretForms.Span span : found) {
            String value = text.substring(span.start(), span.end());
            // After a colon and a space, the rest of a sentence may follow.
            if (span.start() == 0 || text.charAt(span.start() - 1) != ' ' || hasLetterAndDigit(value)) {
                addWithParts(value, known);
            }
        }
    }

    private static void addWithParts(String value, Consumer<String> known) {
        add(value, known);
        // The options of JAAS have a user, who is no secret, beside the password.
        List<SecretForms.Span> named = new NamedValues(value, false).secrets();
        named.forEach(span -> add(value.substring(span.start(), span.end()), known));
        if (named.isEmpty()) {
            BETWEEN_PARTS
                    .splitAsStream(value)
                    .filter(KnownSecrets::hasLetterAndDigit)
                    .forEach(part -> add(part, known));
        }
    }

    private static boolean hasLetterAndDigit(String value) {
        return value.chars().anyMatch(Character::isDigit) && value.chars().anyMatch(Character::isLetter);
    }

    private static void add(String value, Consumer<String> known) {
        String secret = value.strip();
        if (secret.length() <= LONGEST_SECRET && !SecretValues.isOrdinary(secret) && !secret.startsWith("${")) {
            known.accept(secret);
        }
    }

    private static void addOfData(String value) {
        OF_DATA.updateAndGet(both ->
                        both.getFirst().chars() < MOST_CHARS ? both : List.of(new SecretValues(), both.getFirst()))
                .getFirst()
                .add(value);
    }

    static void mark(String text, BitSet secret) {
        OF_SETTINGS.mark(text, secret);
        Objects.requireNonNull(OF_DATA.get()).forEach(values -> values.mark(text, secret));
    }
}
