package io.tidemark.spring.internal;

import io.tidemark.internal.content.secrets.KnownSecrets;
import java.util.function.Supplier;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Notes the secrets among the properties of an application, so that no file of Tidemark has their values. */
final class SecretProperties {
    private SecretProperties() {}

    /** It reads the maps of the sources, so that it runs only those suppliers of a test that give a secret. */
    static void note(ConfigurableEnvironment environment) {
        environment.getPropertySources().forEach(source -> {
            if (source instanceof MapPropertySource listed) {
                for (String name : listed.getPropertyNames()) {
                    note(name, listed, environment);
                }
            }
        });
    }

    private static void note(String name, MapPropertySource source, ConfigurableEnvironment environment) {
        try {
            Object value = source.getSource().get(name);
            boolean isSecret = KnownSecrets.isSecretSetting(name);
            if (isSecret && value instanceof Supplier<?> dynamic) {
                value = dynamic.get();
            }
            if (value instanceof CharSequence text) {
                KnownSecrets.noteSetting(
                        name, isSecret ? environment.resolvePlaceholders(text.toString()) : text.toString());
            }
        } catch (RuntimeException e) {
            // The application cannot read this property either, and reports that if it needs it.
        }
    }
}
