package io.tidemark.internal.support.names;

import java.util.regex.Pattern;

/** Recognizes the clients that the fixture makes, for itself or for a test, by their ids. */
public final class FixtureClients {
    private static final Pattern ID =
            Pattern.compile("tidemark-(fixture|(producer|consumer|share-consumer|admin)-\\p{XDigit}+)");

    private FixtureClients() {}

    public static boolean includes(String clientId) {
        return ID.matcher(clientId).matches();
    }
}
