package io.tidemark.registry.internal.store;

import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaVersion;

/**
 * The name of a subject, written as {@code :.context:name} outside of the default context. Each context has its own ids.
 *
 * @param context begins with a dot
 * @param name empty for the context itself, which can have a level and a mode
 */
public record SubjectName(String context, String name) {
    public static final String DEFAULT_CONTEXT = ".";

    public static SubjectName of(String subject) {
        return of(subject, DEFAULT_CONTEXT);
    }

    /** @param context applies if the subject names none */
    public static SubjectName of(String subject, String context) {
        if (!subject.startsWith(":.")) {
            return new SubjectName(context, subject);
        }
        String[] parts = subject.split(":", 3);
        return new SubjectName(parts[1], parts.length == 2 ? "" : parts[2]);
    }

    /** Returns the name of the context itself. */
    String parent() {
        return new SubjectName(context, "").toString();
    }

    boolean isInContext(SchemaVersion version) {
        return of(version.subject()).context.equals(context);
    }

    /** Returns the full name of the subject that a schema of this one refers to. */
    String resolve(SchemaReference reference) {
        return of(reference.subject(), context).toString();
    }

    @Override
    public String toString() {
        return context.equals(DEFAULT_CONTEXT) ? name : ":" + context + ":" + name;
    }
}
