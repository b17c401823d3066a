package io.tidemark.registry.schema;

import io.tidemark.broker.types.ApiStatus;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The errors of the registry, with the codes of Confluent's REST API.
 *
 * <pre>{@code
 * assertThat(refusal.error()).isEqualTo(RegistryError.INCOMPATIBLE);
 * }</pre>
 */
@ApiStatus.Stable
public enum RegistryError {
    BAD_REQUEST(400),
    UNKNOWN_PATH(404),
    WRONG_METHOD(405),
    UNSUPPORTED(422),
    INTERNAL(500),
    SUBJECT_NOT_FOUND(40401),
    VERSION_NOT_FOUND(40402),
    SCHEMA_NOT_FOUND(40403),
    SUBJECT_SOFT_DELETED(40404),
    SUBJECT_NOT_SOFT_DELETED(40405),
    VERSION_SOFT_DELETED(40406),
    VERSION_NOT_SOFT_DELETED(40407),
    NO_OWN_LEVEL(40408),
    NO_OWN_MODE(40409),
    INCOMPATIBLE(40901),
    INVALID_SCHEMA(42201),
    INVALID_VERSION(42202),
    INVALID_LEVEL(42203),
    INVALID_MODE(42204),
    NOT_PERMITTED(42205),
    STILL_REFERENCED(42206),
    ID_MISMATCH(42207),
    INVALID_SUBJECT(42208),
    TOO_LARGE(42209),
    STORE_FAILED(50001),
    TIMEOUT(50002),
    FORWARDING_FAILED(50003),
    NO_LEADER(50004);

    private final int code;

    RegistryError(int code) {
        this.code = code;
    }

    /** Returns the {@code error_code} in the body of a response. */
    public int code() {
        return code;
    }

    /** Returns the HTTP status: the first three digits of the code. */
    public int status() {
        return code < 1000 ? code : code / 100;
    }

    /** Returns an exception with this error. */
    public RegistryException exception(String message) {
        return new RegistryException(this, message, null);
    }

    /** Returns an exception with this error. The message of the cause is appended. */
    public RegistryException exception(String message, Throwable cause) {
        return new RegistryException(
                this, message + ": " + Objects.requireNonNullElse(cause.getMessage(), cause), cause);
    }

    /**
     * Returns the constant with a name, in upper or lower case.
     *
     * @param field names the value in the message
     * @throws RegistryException with this error if there is no such constant
     */
    public <E extends Enum<E>> E unlessOneOf(E[] constants, String field, String name) {
        return Stream.of(constants)
                .filter(constant -> constant.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(
                        () -> exception("The " + field + " is [" + name + "]; expected one of " + List.of(constants)));
    }
}
