package io.tidemark.chaos.internal.numbered.readers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.tables.Table;
import io.tidemark.internal.content.fields.Fields;
import io.tidemark.internal.content.secrets.SecretRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Turns rows into effects. Reports name a row by its key, so a secret in the key gets an alias. */
final class RowEffects {
    private final Map<String, String> secretsByAlias = new HashMap<>();

    Effect effectOf(Table table, List<String> row) {
        Map<String, List<String>> fields = new TreeMap<>();
        StringJoiner key = new StringJoiner(" ");
        for (int index = 0; index < row.size(); index++) {
            String column = table.columns().get(index).name();
            String cell = row.get(index);
            Fields.of(column, cell.getBytes(UTF_8)).forEach((path, values) -> fields.put(path, List.copyOf(values)));
            if (table.keyColumns().contains(column) && !cell.isEmpty()) {
                key.add(isSecret(table, column, row) ? aliasOf(cell) : cell);
            }
        }
        return new Effect(
                key.toString(), fields, "a row of " + table.name() + (key.length() == 0 ? "" : " with the key " + key));
    }

    /** In Redis, the column {@code key} is the name of an entry, and a field without a value is the member of a set. */
    private static boolean isSecret(Table table, String column, List<String> row) {
        return switch (column) {
            case "key" -> false;
            case "field" -> row.getLast().isEmpty() && SecretRule.hidesUnder(table.name());
            default -> SecretRule.hidesField(column);
        };
    }

    /** Different secrets get different aliases, because keys are compared. */
    private String aliasOf(String secret) {
        for (int hash = secret.hashCode(); ; hash++) {
            String alias = "#" + Integer.toHexString(hash);
            if (secretsByAlias.computeIfAbsent(alias, free -> secret).equals(secret)) {
                return alias;
            }
        }
    }
}
