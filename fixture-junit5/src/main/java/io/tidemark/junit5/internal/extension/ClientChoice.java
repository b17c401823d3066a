package io.tidemark.junit5.internal.extension;

import io.tidemark.junit5.ClusterMatrix;
import io.tidemark.junit5.GroupProtocol;
import io.tidemark.junit5.internal.nested.ClientVersion;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The client settings of one combination of a {@link ClusterMatrix}.
 *
 * @param version the version of kafka-clients; null for the one on the class path
 * @param protocol the group protocol of consumers; null for the client's default
 * @param config the settings of every client, as written in the annotation
 */
record ClientChoice(
        @Nullable ClientVersion version, @Nullable GroupProtocol protocol, String config) {
    /** Returns true if the test needs another version of kafka-clients than a class loader has. */
    boolean isAnotherThanIn(ClassLoader classes) {
        return version != null
                && !ClientVersion.in(classes).filter(version::equals).isPresent();
    }

    Optional<ClientVersion> versionFor(ClassLoader classes) {
        return version == null ? ClientVersion.in(classes) : Optional.of(version);
    }

    /** Returns the part of the display name for the clients; each value is preceded by a comma. */
    @Override
    public String toString() {
        return (version == null ? "" : ", clients=" + version)
                + (protocol == null ? "" : ", " + GroupProtocol.SETTING + "=" + protocol.value())
                + (config.isBlank() ? "" : ", " + config);
    }
}
