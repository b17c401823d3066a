package io.tidemark.junit5.internal.extension;

import io.tidemark.Cluster;
import io.tidemark.spi.InjectionPoint;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * Injects values into the fields of a test class.
 *
 * <ul>
 *   <li>Fields with an annotation of this module are filled, unless {@linkplain ConstructorArguments the constructor has done
 *       so}; if that is impossible, the test fails.
 *   <li>Fields with an annotation of another framework are never filled.
 *   <li>Fields without an annotation are filled if they are null, their type can be injected, and the cluster is
 *       unambiguous.
 * </ul>
 */
final class TestFields {
    private final Injection injection;

    TestFields(Injection injection) {
        this.injection = injection;
    }

    void fillStatic(Class<?> testClass, TestScope scope) {
        fill(testClass, null, scope);
    }

    void fillInstance(Object testInstance, TestScope scope) {
        fill(testInstance.getClass(), testInstance, scope);
    }

    private void fill(Class<?> testClass, @Nullable Object testInstance, TestScope scope) {
        List<Field> rest = new ArrayList<>();
        Declarations.ofExtensions(testClass, testInstance).forEach(scope::declare);
        for (Field field : Declarations.fields(testClass, testInstance == null)) {
            ClusterDeclaration declaration = Declarations.ofField(field);
            if (testInstance != null && scope.isConstructorProperty(field, testInstance)) {
                if (declaration != null && FieldAccess.read(field, testInstance) instanceof Cluster cluster) {
                    scope.declareAgain(declaration, cluster);
                }
            } else if (declaration == null) {
                rest.add(field);
            } else {
                refuseSeveral(field);
                FieldAccess.refuseFinal(field, "@KafkaCluster");
                FieldAccess.fill(field, testInstance, scope.declare(declaration), "@KafkaCluster");
            }
        }
        // These come last, because they may use any of the clusters that were declared above.
        for (Field field : rest) {
            fillFromCluster(field, testInstance, scope);
        }
    }

    private static void refuseSeveral(Field field) {
        try {
            Injection.requireOneAnnotation(pointOf(field));
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }

    static InjectionPoint pointOf(Field field) {
        return new InjectionPoint(field.getGenericType(), field.getType(), field, Declarations.placeOf(field));
    }

    private void fillFromCluster(Field field, @Nullable Object testInstance, TestScope scope) {
        InjectionPoint point = pointOf(field);
        String asked = Injection.requestingAnnotation(point);
        if (asked == null && !isClear(field, point, testInstance, scope)) {
            return;
        }
        String why = asked == null ? "The injection" : asked;
        FieldAccess.refuseFinal(field, why);
        try {
            FieldAccess.fill(field, testInstance, injection.valueOf(point, scope), why);
            if (testInstance == null) {
                // If the class runs again in this JVM, the field must be null again to be filled.
                scope.closeLater(() -> FieldAccess.clear(field));
            }
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }

    private boolean isClear(Field field, InjectionPoint point, @Nullable Object testInstance, TestScope scope) {
        return !Modifier.isFinal(field.getModifiers())
                && !Injection.belongsToOtherFramework(point)
                && !Injection.isRaw(point)
                && injection.supports(point)
                && scope.hasOneNearest()
                && FieldAccess.read(field, testInstance) == null;
    }
}
