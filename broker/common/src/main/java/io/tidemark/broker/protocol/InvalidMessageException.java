package io.tidemark.broker.protocol;

/** Thrown when bytes are not a valid message, or when a message cannot be written in a version. */
@org.jetbrains.annotations.ApiStatus.Internal
public final class InvalidMessageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidMessageException(String message) {
        super(message);
    }

    /** Creates the exception for a version that the message does not have. */
    public static InvalidMessageException unsupportedVersion(String message, short version, String supported) {
        return new InvalidMessageException(
                message + " has no version " + version + "; expected one of versions " + supported);
    }

    /** Creates the exception for a field that is set but does not exist in the version. */
    public static InvalidMessageException notInVersion(String field, short version, String versions) {
        return new InvalidMessageException("Field " + field + " is set, and version " + version
                + " cannot carry it; expected its default, or one of versions " + versions);
    }

    /** Creates the exception for null in a field or version that does not allow it. */
    static InvalidMessageException unexpectedNull(String field) {
        return new InvalidMessageException("Field " + field + " is null; expected a value in this version");
    }

    /** Creates the exception for malformed bytes. */
    static InvalidMessageException unexpected(String field, int position, String expected, String actual) {
        return new InvalidMessageException(
                "Field " + field + " at byte " + position + ": expected " + expected + ", got " + actual);
    }
}
