package io.tidemark.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;

/** The rule on the size of constructors. Above the limit there is nearly always a second thing. */
final class Sizes {
    private Sizes() {}

    static CodeRule constructors(int most) {
        return CodeRule.ofClasses(
                "no constructor has more than " + most + " parameters, except those of records",
                "Callers mix up long lists of arguments. Put arguments that belong together into a record, or let the"
                        + " class do less",
                javaClass -> javaClass.getConstructors().stream()
                        .filter(constructor -> parameterCount(constructor) > most)
                        .map(constructor -> constructor.getFullName() + " has " + parameterCount(constructor))
                        .toList());
    }

    /** Returns the number of parameters in the source; the compiler adds some for enums and inner classes. */
    private static int parameterCount(JavaConstructor constructor) {
        JavaClass owner = constructor.getOwner();
        if (owner.isRecord() || owner.isAnonymousClass() || owner.isLocalClass()) {
            return 0;
        }
        int added = owner.isEnum() ? 2 : owner.isInnerClass() ? 1 : 0;
        return constructor.getRawParameterTypes().size() - added;
    }
}
