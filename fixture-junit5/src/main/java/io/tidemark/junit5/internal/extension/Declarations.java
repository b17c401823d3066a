package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.junit5.ClusterExtension;
import io.tidemark.junit5.ExtensionAccess;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.settings.NearMisses;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds the clusters that a test class, its fields and its methods declare, and rejects misplaced declarations. */
final class Declarations {
    private static final List<Class<? extends Annotation>> LIFECYCLE =
            List.of(BeforeAll.class, BeforeEach.class, AfterEach.class, AfterAll.class);

    private Declarations() {}

    /**
     * Returns the clusters that the annotations of a class, its superclasses and interfaces declare, without those of
     * fields. A declaration replaces an inherited one with the same name.
     */
    static List<ClusterDeclaration> ofClass(Class<?> testClass) {
        refuseOnOtherMethods(testClass);
        Map<String, ClusterDeclaration> byName = new LinkedHashMap<>();
        collect(testClass, byName);
        return List.copyOf(byName.values());
    }

    private static void collect(Class<?> type, Map<String, ClusterDeclaration> byName) {
        List<Class<?>> above = new ArrayList<>(List.of(type.getInterfaces()));
        if (type.getSuperclass() != null && type.getSuperclass() != Object.class) {
            above.add(0, type.getSuperclass());
        }
        List<KafkaCluster> inherited = new ArrayList<>();
        for (Class<?> one : above) {
            collect(one, byName);
            inherited.addAll(AnnotationSupport.findRepeatableAnnotations(one, KafkaCluster.class));
        }
        List<KafkaCluster> own = new ArrayList<>(AnnotationSupport.findRepeatableAnnotations(type, KafkaCluster.class));
        own.removeAll(inherited);
        declarations(own, "class " + type.getSimpleName(), false)
                .forEach(declaration -> byName.put(declaration.name(), declaration));
    }

    /** Returns the clusters that a test method and its parameters declare. */
    static List<ClusterDeclaration> ofMethod(Method method) {
        List<ClusterDeclaration> all = ofElement(method, "method " + method.getName(), false);
        for (Parameter parameter : method.getParameters()) {
            all.addAll(ofParameter(parameter));
        }
        return all;
    }

    /**
     * Returns the clusters of a test method that is repeated and needs new ones each time: those declared on the method,
     * else those of its class, else a default one.
     *
     * @param place where the repetition is declared, for error messages
     */
    static List<ClusterDeclaration> ofRepeatedMethod(Method method, Class<?> testClass, String place) {
        List<ClusterDeclaration> own = new ArrayList<>(ofMethod(method));
        if (own.stream().allMatch(ClusterDeclaration::onParameter)) {
            List<ClusterDeclaration> ofClass = ofClass(testClass);
            own.addAll(
                    ofClass.isEmpty()
                            ? List.of(new ClusterDeclaration(
                                    "",
                                    place,
                                    "",
                                    false,
                                    false,
                                    (builder, placeholders) -> {},
                                    null,
                                    NearMisses.DEFAULT))
                            : ofClass.stream()
                                    .map(declaration -> declaration.at(place))
                                    .toList());
        }
        return own;
    }

    static List<ClusterDeclaration> ofParameter(Parameter parameter) {
        String place = placeOf(parameter);
        List<ClusterDeclaration> all = ofElement(parameter, place, true);
        if (!all.isEmpty() && parameter.getType() != Cluster.class) {
            throw wrongType(place, parameter.getType());
        }
        if (all.size() > 1) {
            throw tooMany(place, all.size(), "parameter");
        }
        return all;
    }

    /** Returns the cluster that a field declares, or null. */
    static @Nullable ClusterDeclaration ofField(Field field) {
        List<KafkaCluster> annotations = AnnotationSupport.findRepeatableAnnotations(field, KafkaCluster.class);
        if (annotations.isEmpty()) {
            return null;
        }
        String place = placeOf(field);
        if (annotations.size() > 1) {
            throw tooMany(place, annotations.size(), "field");
        }
        if (field.getType() != Cluster.class) {
            throw wrongType(place, field.getType());
        }
        return ClusterDeclaration.of(annotations.getFirst(), place, field.getName(), false);
    }

    /** Returns the clusters of all {@link ClusterExtension} fields, those of superclasses first. */
    static List<ClusterDeclaration> ofExtensions(Class<?> testClass, @Nullable Object testInstance) {
        List<ClusterDeclaration> all = new ArrayList<>();
        for (Field field : fields(testClass, testInstance == null)) {
            if (field.getType() == ClusterExtension.class
                    && AnnotationSupport.isAnnotated(field, RegisterExtension.class)
                    && FieldAccess.read(field, testInstance) instanceof ClusterExtension extension) {
                all.add(ExtensionAccess.declarationOf(extension, placeOf(field), field.getName()));
            }
        }
        return all;
    }

    /** Returns the static or the instance fields of a class and its superclasses, those of superclasses first. */
    static List<Field> fields(Class<?> testClass, boolean areStatic) {
        return ReflectionSupport.findFields(
                testClass,
                field -> Modifier.isStatic(field.getModifiers()) == areStatic && !field.isSynthetic(),
                HierarchyTraversalMode.TOP_DOWN);
    }

    static String placeOf(Field field) {
        return "field [" + field.getName() + "] of " + field.getDeclaringClass().getSimpleName();
    }

    static String placeOf(Parameter parameter) {
        return "parameter [" + parameter.getType().getSimpleName() + " " + parameter.getName() + "] of "
                + parameter.getDeclaringExecutable().getDeclaringClass().getSimpleName() + "."
                + parameter.getDeclaringExecutable().getName();
    }

    private static List<ClusterDeclaration> ofElement(AnnotatedElement element, String place, boolean aside) {
        return declarations(AnnotationSupport.findRepeatableAnnotations(element, KafkaCluster.class), place, aside);
    }

    private static List<ClusterDeclaration> declarations(List<KafkaCluster> annotations, String place, boolean aside) {
        List<ClusterDeclaration> all = new ArrayList<>();
        for (KafkaCluster annotation : annotations) {
            ClusterDeclaration found = ClusterDeclaration.of(annotation, place, "", aside);
            if (all.stream().anyMatch(other -> other.name().equals(found.name()))) {
                throw new ExtensionConfigurationException("@KafkaCluster on " + place + ": two clusters have "
                        + (found.name().isEmpty() ? "no name" : "the name [" + found.name() + "]")
                        + "; give each its own name()");
            }
            all.add(found);
        }
        return all;
    }

    private static void refuseOnOtherMethods(Class<?> testClass) {
        for (Method method : AnnotationSupport.findAnnotatedMethods(
                testClass, KafkaCluster.class, HierarchyTraversalMode.TOP_DOWN)) {
            if (!AnnotationSupport.isAnnotated(method, Testable.class)
                    && LIFECYCLE.stream().noneMatch(lifecycle -> AnnotationSupport.isAnnotated(method, lifecycle))) {
                throw new ExtensionConfigurationException("@KafkaCluster on method " + method.getName()
                        + ": it is not a test; add @Test, or put @KafkaCluster on the class or on the tests");
            }
            for (Class<? extends Annotation> lifecycle : LIFECYCLE) {
                if (AnnotationSupport.isAnnotated(method, lifecycle)) {
                    throw new ExtensionConfigurationException("@KafkaCluster on method " + method.getName()
                            + ": it is not a test but a [@" + lifecycle.getSimpleName()
                            + "] method; put @KafkaCluster on the class or on the tests");
                }
            }
        }
    }

    private static ExtensionConfigurationException tooMany(String place, int count, String what) {
        return new ExtensionConfigurationException("@KafkaCluster on " + place + ": found [" + count
                + "] of them, but a " + what + " holds only one cluster; remove the others");
    }

    private static ExtensionConfigurationException wrongType(String place, Class<?> type) {
        return new ExtensionConfigurationException("@KafkaCluster on " + place + ": its type is [" + type.getName()
                + "]; change it to " + Cluster.class.getName()
                + ", or use @FromCluster to inject something else from a cluster");
    }
}
