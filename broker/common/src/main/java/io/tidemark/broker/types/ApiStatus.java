package io.tidemark.broker.types;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Says whom a public type is for. A nested type has the status of the type around it, and a type without a status is
 * internal. A new member of an internal type may change in any release. Internal types, or their packages, also have
 * JetBrains' {@code ApiStatus.Internal}, which IDEs know.
 *
 * <p>These annotations are not those of API Guardian, because an automatic module cannot require that library: javac
 * would warn in each module that requires Tidemark and not JUnit 5.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class ApiStatus {
    private ApiStatus() {}

    /** A type for users. */
    @Documented
    @Target(ElementType.TYPE)
    public @interface Stable {}

    /** A type for users who extend Tidemark or work with raw requests. A later release may offer a better one. */
    @Documented
    @Target(ElementType.TYPE)
    public @interface Experimental {}

    /** A type that is public only for Tidemark's other packages or for a framework. The Javadoc leaves it out. */
    @Documented
    @Target(ElementType.TYPE)
    public @interface Internal {}
}
