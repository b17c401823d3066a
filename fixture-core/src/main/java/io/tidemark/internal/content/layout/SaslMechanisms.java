package io.tidemark.internal.content.layout;

import io.tidemark.broker.config.SecurityConfigs;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Finds the SASL mechanisms of a listener in the configs of a cluster. */
public final class SaslMechanisms {
    private SaslMechanisms() {}

    /** @param own the mechanism of the cluster's security, which counts if no config has any; may be empty */
    public static List<String> of(String listener, Map<String, String> config, String own) {
        String all = config.getOrDefault(SecurityConfigs.SASL_ENABLED_MECHANISMS, own);
        String names = config.getOrDefault(prefix(listener) + SecurityConfigs.SASL_ENABLED_MECHANISMS, all);
        return Arrays.stream(names.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns how the configs of one listener begin. */
    public static String prefix(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }
}
