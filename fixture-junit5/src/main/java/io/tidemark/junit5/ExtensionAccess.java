package io.tidemark.junit5;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import io.tidemark.junit5.internal.extension.ClusterDeclaration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/**
 * Gives the extensions what the fields of a test declare.
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ExtensionAccess {
    private ExtensionAccess() {}

    public static ClusterDeclaration declarationOf(ClusterExtension extension, String place, String fieldName) {
        return extension.declaration(place, fieldName);
    }

    public static void addTo(ReplayedStore store, Map<String, DataSource> databases, List<ReplayRequest.Store> stores) {
        store.addTo.accept(databases, stores);
    }
}
