package io.tidemark.spring.internal;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Keeps a context from dropping the schema of its database, and from creating or filling it a second time. */
record KeptSchema(BooleanSupplier exists) implements BeanPostProcessor {
    private static final String HIBERNATE = "hibernate.hbm2ddl.auto";
    private static final String JPA = "jakarta.persistence.schema-generation.database.action";
    private static final String JPA_2 = "javax.persistence.schema-generation.database.action";

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        Set<String> types = ByName.typesOf(bean);
        if (types.contains("AbstractEntityManagerFactoryBean")
                && ByName.read(bean, "getJpaPropertyMap") instanceof Map<?, ?> properties) {
            if (exists.getAsBoolean()) {
                ByName.call(bean, "setJpaPropertyMap", Map.of(HIBERNATE, "none", JPA, "none"));
                if (properties.containsKey(JPA_2)) {
                    ByName.call(bean, "setJpaPropertyMap", Map.of(JPA_2, "none"));
                }
            } else if (Objects.equals(properties.get(HIBERNATE), "create-drop")) {
                ByName.call(bean, "setJpaPropertyMap", Map.of(HIBERNATE, "create"));
            }
        } else if (exists.getAsBoolean()) {
            switchOff(bean, types);
        }
        return bean;
    }

    private static void switchOff(Object bean, Set<String> types) {
        // An embedded database of R2DBC is not shared.
        if (types.contains("DataSourceScriptDatabaseInitializer")
                || (types.contains("R2dbcScriptDatabaseInitializer")
                        && !ByName.isPresent("io.r2dbc.h2.H2Connection"))) {
            ByName.setField(bean, "settings.mode", "NEVER");
        } else if (types.contains("DataSourceInitializer") && ByName.field(bean, "databasePopulator") != null) {
            ByName.call(bean, "setEnabled", false);
        } else if (types.contains("SpringLiquibase")) {
            ByName.call(bean, "setDropFirst", false);
        } else if (types.contains("FlywayMigrationInitializer")) {
            // The strategy of a test usually cleans the database first.
            ByName.setField(bean, "migrationStrategy", null);
        }
    }
}
