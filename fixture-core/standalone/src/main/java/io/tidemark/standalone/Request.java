package io.tidemark.standalone;

import io.tidemark.broker.text.UserText;
import io.tidemark.internal.support.http.Parameters;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * An HTTP request.
 *
 * @param path the parts of its path between the slashes
 * @param parameters the parameters in its query
 * @param body is read only by a request that has a text
 */
record Request(String method, List<String> path, Map<String, String> parameters, InputStream body) {
    private static final int MOST_BYTES = 8_192;

    static Request of(String method, URI uri, InputStream body) {
        List<String> path = Arrays.stream(uri.getPath().split("/"))
                .filter(part -> !part.isEmpty())
                .toList();
        return new Request(method, path, Parameters.last(uri.getRawQuery()), body);
    }

    /** Reads the body. */
    String text() {
        try {
            byte[] bytes = body.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw new IOException("it has more than " + MOST_BYTES + " bytes");
            }
            return UserText.decode(bytes);
        } catch (IOException e) {
            throw RequestException.invalid(
                    "Cannot read the body of " + method + " " + pathText() + ": " + e.getMessage());
        }
    }

    /** Returns the path after its first part. The id of a group or a client may contain slashes. */
    String name() {
        return String.join("/", path.subList(1, path.size()));
    }

    String pathText() {
        return "/" + String.join("/", path);
    }

    /** Returns a part of the path as a number that is not negative. */
    int number(int index, String what) {
        String text = path.get(index);
        try {
            return Integer.parseUnsignedInt(text);
        } catch (NumberFormatException e) {
            throw RequestException.invalid(
                    "The " + what + " in " + pathText() + " is [" + text + "]; expected a whole number");
        }
    }

    void requireMethod(String expected) {
        if (!method.equals(expected)) {
            throw RequestException.wrongMethod(
                    "The method of " + pathText() + " is [" + method + "]; expected " + expected);
        }
    }
}
