package io.tidemark.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Rules on the sizes of constructors and packages. Above each limit there is nearly always a second thing. */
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

    static CodeRule packages(int most) {
        return new CodeRule(
                "no package has more than " + most + " files",
                "A reader cannot overlook a longer list. Move the files that belong together into a package of their"
                        + " own",
                (code, exceptions) -> code.files().stream()
                        .collect(Collectors.groupingBy(
                                ModuleCode.SourceFile::packageName, TreeMap::new, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .filter(entry -> entry.getValue() > most && !exceptions.contains(entry.getKey()))
                        .map(entry -> "package " + entry.getKey() + " has " + entry.getValue() + " files")
                        .toList());
    }
}
