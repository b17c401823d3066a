package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.security.ClusterSecurity;
import io.tidemark.internal.content.security.SecuritySpec;
import io.tidemark.internal.lifecycle.UserChanges;
import io.tidemark.internal.support.waiting.Uninterrupted;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The users who can log in to a cluster with SCRAM. A change is in force on every running broker when a method returns.
 * As in Kafka, clients that are connected stay connected, and fail at their next login.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().security(Security.SCRAM_SHA_512).user("billing").start();
 * cluster.users().changePassword("billing", "new-secret");
 * cluster.users().delete("billing");
 * }</pre>
 */
@ApiStatus.Stable
public final class ClusterUsers {
    private final UserChanges changes;
    private final ClusterSecurity security;
    private final SecurityChange.Recorder recorder;

    ClusterUsers(UserChanges changes, ClusterSecurity security, SecurityChange.Recorder recorder) {
        this.changes = changes;
        this.security = security;
        this.recorder = recorder;
    }

    /** Returns the same users, and passes each change that is made through the returned object to a listener. */
    public ClusterUsers whenChanged(Consumer<SecurityChange> listener) {
        return new ClusterUsers(changes, security, recorder.and(listener));
    }

    /** Returns the names of the users. */
    public Set<String> names() {
        return security.passwords().keySet();
    }

    /** Adds a user with the password {@code NAME-secret}. {@link Cluster#clientConfig(String)} returns the login. */
    public void add(String user) {
        add(user, SecuritySpec.defaultPassword(user));
    }

    /** Adds a user with a password. */
    public void add(String user, String password) {
        String before = security.passwords().get(user);
        Uninterrupted.run(() -> changes.put(user, password));
        if (before == null) {
            recorder.add(subject(user), "added", "User " + user + " was added.", () -> deleteIfPresent(user));
        } else {
            recorder.add(subject(user), "has another password", () -> changes.put(user, before));
        }
    }

    /**
     * Changes the password of a user.
     *
     * @throws IllegalArgumentException if there is no such user
     */
    public void changePassword(String user, String password) {
        requireUser(user);
        add(user, password);
    }

    /**
     * Deletes a user.
     *
     * @throws IllegalArgumentException if there is no such user
     */
    public void delete(String user) {
        String password = requireUser(user);
        Uninterrupted.run(() -> changes.delete(user));
        recorder.add(subject(user), "deleted", "User " + user + " was deleted.", () -> changes.put(user, password));
    }

    private static String subject(String user) {
        return "user " + user;
    }

    private void deleteIfPresent(String user) {
        if (names().contains(user)) {
            changes.delete(user);
        }
    }

    /** Returns the password of a user. */
    private String requireUser(String user) {
        String password = security.passwords().get(user);
        if (password == null) {
            throw new IllegalArgumentException("The cluster has no user [" + user + "]; it has " + names());
        }
        return password;
    }
}
