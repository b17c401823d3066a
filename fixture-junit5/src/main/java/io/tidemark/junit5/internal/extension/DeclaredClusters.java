package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.junit5.ClusterExtension;
import io.tidemark.junit5.KafkaCluster;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * The clusters that a test class declares, for frameworks that keep an application running across several test classes
 * (see {@link ClusterOwner}). These are the clusters of {@link KafkaCluster} on the class or on static fields, and of
 * {@link ClusterExtension} in static fields, but not those of single tests. Two instances are equal if they declare
 * equal clusters with equal names, so they can be part of a cache key.
 *
 * <pre>{@code
 * DeclaredClusters declared = DeclaredClusters.of(testClass);
 * if (!declared.isEmpty()) {
 *     OwnedClusters clusters = declared.start();
 *     application.start(clusters.main().bootstrapServers());
 * }
 * }</pre>
 */
public final class DeclaredClusters {
    private final Map<String, ClusterDeclaration> byName;
    private final Map<String, Field> fields;
    private final Map<String, String> key = new LinkedHashMap<>();

    private DeclaredClusters(Map<String, ClusterDeclaration> byName, Map<String, Field> fields) {
        this.byName = byName;
        this.fields = fields;
        byName.forEach(
                (name, declaration) -> key.put(name, declaration.systemProperty() + " " + declaration.request()));
    }

    /**
     * Returns the clusters that a class declares or inherits from its superclasses. Those of enclosing classes are not
     * included.
     *
     * @throws ExtensionConfigurationException if a declaration is in the wrong place or invalid
     */
    public static DeclaredClusters of(Class<?> testClass) {
        List<ClusterDeclaration> all = new ArrayList<>(Declarations.ofClass(testClass));
        all.addAll(Declarations.ofExtensions(testClass, null));
        Map<String, Field> fields = new LinkedHashMap<>();
        for (Field field : Declarations.fields(testClass, true)) {
            ClusterDeclaration declaration = Declarations.ofField(field);
            if (declaration != null) {
                all.add(declaration);
                fields.put(declaration.name(), field);
            }
        }
        Map<String, ClusterDeclaration> byName = new LinkedHashMap<>();
        for (ClusterDeclaration declaration : all) {
            ClusterDeclaration other = byName.putIfAbsent(declaration.name(), declaration);
            if (other != null) {
                throw new ExtensionConfigurationException("Two clusters have the name [" + declaration.name() + "]: "
                        + other.place() + " and " + declaration.place() + "; give each its own name");
            }
        }
        return new DeclaredClusters(byName, fields);
    }

    /** Returns true if the class declares no cluster. */
    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /**
     * Starts all clusters, fills the static fields that declare one, and sets their system properties.
     *
     * @throws io.tidemark.errors.ClusterException if a cluster does not start; the others are closed
     */
    public OwnedClusters start() {
        return start(UnaryOperator.identity());
    }

    /**
     * Starts all clusters like {@link #start()}, with the properties of the application.
     *
     * @param placeholders replaces {@code ${...}} in a text of an annotation, such as the name of a topic
     */
    public OwnedClusters start(UnaryOperator<String> placeholders) {
        Map<String, ClusterDeclaration> resolving = new LinkedHashMap<>(byName);
        resolving.replaceAll((name, declaration) -> declaration.resolving(placeholders));
        OwnedClusters started = OwnedClusters.start(resolving);
        Map<String, Cluster> clusters = started.byName();
        fields.forEach((name, field) ->
                FieldAccess.fill(field, null, Objects.requireNonNull(clusters.get(name)), "@KafkaCluster"));
        return started;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DeclaredClusters declared && key.equals(declared.key);
    }

    @Override
    public int hashCode() {
        return key.hashCode();
    }

    @Override
    public String toString() {
        return "DeclaredClusters" + key;
    }
}
