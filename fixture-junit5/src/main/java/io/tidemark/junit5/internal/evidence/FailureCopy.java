package io.tidemark.junit5.internal.evidence;

import java.lang.reflect.Modifier;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/** Puts a cause into the message of a failure, which is all that Surefire's closing summary shows. A message cannot change, so it makes a copy. */
final class FailureCopy {
    private FailureCopy() {}

    /** Returns a failure of the same class with the same stack, or the failure itself if it cannot be copied whole. */
    static Throwable withMessage(Throwable failure, String cause) {
        // Surefire cuts the message of an error after its first words, so the cause comes first.
        return replacingMessage(failure, cause + ".\n" + (failure.getMessage() == null ? "" : failure.getMessage()));
    }

    /** Returns such a failure with a note after its message. */
    static Throwable withNote(Throwable failure, String note) {
        return replacingMessage(failure, (failure.getMessage() == null ? "" : failure.getMessage() + "\n") + note);
    }

    private static Throwable replacingMessage(Throwable failure, String message) {
        try {
            Throwable copy = copyOf(failure, message);
            if (!message.equals(copy.getMessage())) {
                return failure;
            }
            if (copy.getCause() == null && failure.getCause() != null) {
                copy.initCause(failure.getCause());
            }
            copy.setStackTrace(failure.getStackTrace());
            Stream.of(failure.getSuppressed()).forEach(copy::addSuppressed);
            return copy;
        } catch (ReflectiveOperationException | IllegalStateException e) {
            return failure;
        }
    }

    private static Throwable copyOf(Throwable failure, String message) throws ReflectiveOperationException {
        Class<? extends Throwable> type = failure.getClass();
        if (type == AssertionError.class) {
            return new AssertionError(message);
        }
        if (type == AssertionFailedError.class) {
            AssertionFailedError failed = (AssertionFailedError) failure;
            return failed.isExpectedDefined() && failed.isActualDefined()
                    ? new AssertionFailedError(message, failed.getExpected(), failed.getActual(), failed.getCause())
                    : new AssertionFailedError(message, failed.getCause());
        }
        if (type == ExecutionException.class) {
            return new ExecutionException(message, failure.getCause());
        }
        return hasOwnFields(type) ? failure : type.getConstructor(String.class).newInstance(message);
    }

    /** A copy would lack these fields, such as the SQL state of an {@code SQLException}, which another extension may read. */
    private static boolean hasOwnFields(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != Throwable.class, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .anyMatch(field -> !Modifier.isStatic(field.getModifiers()));
    }
}
