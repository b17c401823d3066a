package io.tidemark.protocol.generator.print;

/** Prints the package-info of a family. */
public final class PackagePrinter {
    private PackagePrinter() {}

    public static String path(String family) {
        return Names.packageOf(family).replace('.', '/') + "/package-info.java";
    }

    public static String print(String family) {
        // Users send and observe requests and responses. The records of Kafka's logs are internal.
        String mark = family.equals("message") ? "" : "@org.jetbrains.annotations.ApiStatus.Internal\n";
        return """
                /**
                 * Messages generated from Kafka's specs of the family "%s". Messages are mutable; each belongs to one
                 * thread at a time.
                 */
                @NullMarked
                %spackage %s;

                import org.jspecify.annotations.NullMarked;
                """.formatted(family, mark, Names.packageOf(family));
    }
}
