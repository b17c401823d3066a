package io.tidemark.internal.support.http;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/** Tells the top-level domains of the public DNS from the names of private networks, without a lookup. */
final class TopLevelDomains {
    /** An address or a network such as {@code shop_default} has another form. */
    private static final Pattern FORM = Pattern.compile("[a-z]+");

    private static final String INTERNATIONAL_PREFIX = "xn--";

    /** These stand for other people's domains (RFC 2606). */
    private static final Set<String> PLACEHOLDERS = Set.of("example", "invalid");

    private static final Set<String> RESERVED = Set.of("localhost", "local", "internal", "test");

    /** The JDK's copy of the Public Suffix List: an archive with one entry for each top-level domain. */
    private static final Path LIST =
            Path.of(System.getProperty("java.home"), "lib", "security", "public_suffix_list.dat");

    private TopLevelDomains() {}

    /** @param label the last label of a host name, in lower case */
    static boolean isPublic(String label) {
        return isPublic(label, LIST);
    }

    /** Without a readable list, each label that could be a public one counts as such. */
    static boolean isPublic(String label, Path list) {
        if (label.startsWith(INTERNATIONAL_PREFIX) || PLACEHOLDERS.contains(label)) {
            return true;
        }
        if (RESERVED.contains(label) || !FORM.matcher(label).matches()) {
            return false;
        }
        try (ZipFile domains = new ZipFile(list.toFile())) {
            return domains.getEntry(label) != null;
        } catch (IOException e) {
            return true;
        }
    }
}
