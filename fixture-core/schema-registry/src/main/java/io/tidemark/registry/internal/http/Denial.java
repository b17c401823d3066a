package io.tidemark.registry.internal.http;

/** Refuses a request because of who has sent it, with the status 401 or 403. */
public final class Denial extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 40301;

    private final int code;

    private Denial(int code, String message) {
        super(message);
        this.code = code;
    }

    /** The login is missing or wrong. */
    public static Denial unauthorized(String message) {
        return new Denial(UNAUTHORIZED, message);
    }

    /** The sender may not do this. */
    public static Denial forbidden(String message) {
        return new Denial(FORBIDDEN, message);
    }

    int code() {
        return code;
    }

    int status() {
        return code == UNAUTHORIZED ? code : code / 100;
    }
}
