package io.tidemark.broker.api.metadata;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ClientSoftware;
import io.tidemark.broker.api.RequestContext;
import io.tidemark.broker.controller.ControllerFeatures;
import io.tidemark.broker.metadata.FeatureRange;
import io.tidemark.broker.metadata.KafkaRelease;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ApiVersionsRequest;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Handles ApiVersions requests: returns the APIs that this listener serves, and the supported and finalized features.
 * A client that expects another cluster or node gets REBOOTSTRAP_REQUIRED (KIP-1242).
 */
public final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequest> {
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");
    private static final short FIRST_VERSION_WITH_SOFTWARE = 3;

    /** The first version whose clients can read a feature with minimum level 0. */
    private static final short FIRST_VERSION_WITH_LEVEL_ZERO = 4;

    private static final short FIRST_VERSION_WITH_TARGET = 5;

    /** Advertised because some clients refuse a broker without it, although they never use it. */
    private static final short ADVERTISED_PRODUCE_VERSION = 0;

    private final int nodeId;
    private final String clusterId;
    private final Supplier<Collection<ApiHandler<?>>> served;
    private final Supplier<MetadataImage> metadata;
    private final SortedMap<String, FeatureRange> supported;
    private final IntSupplier kraftVersion;
    private @Nullable KafkaRelease release;

    /**
     * Creates the handler.
     *
     * @param served supplies all handlers of the listener, including this one
     * @param metadata supplies the committed image
     * @param supported the levels of each feature that this node supports
     * @param kraftVersion supplies the finalized level of {@code kraft.version}
     */
    public ApiVersionsHandler(
            int nodeId,
            String clusterId,
            Supplier<Collection<ApiHandler<?>>> served,
            Supplier<MetadataImage> metadata,
            SortedMap<String, FeatureRange> supported,
            IntSupplier kraftVersion) {
        this.nodeId = nodeId;
        this.clusterId = clusterId;
        this.served = served;
        this.metadata = metadata;
        this.supported = supported;
        this.kraftVersion = kraftVersion;
    }

    /**
     * Advertises no more than an older release does. Newer versions are still served, because the nodes use them.
     *
     * @param older null for all versions
     */
    public ApiVersionsHandler limitedTo(@Nullable KafkaRelease older) {
        release = older;
        return this;
    }

    @Override
    public ApiKey apiKey() {
        return ApiKey.API_VERSIONS;
    }

    @Override
    public void handle(RequestContext context, ApiVersionsRequest request) {
        short version = context.apiVersion();
        if (version >= FIRST_VERSION_WITH_SOFTWARE
                && !(SOFTWARE.matcher(request.clientSoftwareName()).matches()
                        && SOFTWARE.matcher(request.clientSoftwareVersion()).matches())) {
            context.respond(errorResponse(request, version, ErrorCode.INVALID_REQUEST));
        } else if (version >= FIRST_VERSION_WITH_TARGET && (request.clusterId() == null) != (request.nodeId() == -1)) {
            // Cluster id and node id together name the expected node, so a request needs both or neither.
            context.respond(errorResponse(request, version, ErrorCode.INVALID_REQUEST));
        } else if (version >= FIRST_VERSION_WITH_TARGET && isMeantForAnother(request)) {
            context.respond(errorResponse(request, version, ErrorCode.REBOOTSTRAP_REQUIRED));
        } else {
            if (version >= FIRST_VERSION_WITH_SOFTWARE) {
                context.identify(new ClientSoftware(request.clientSoftwareName(), request.clientSoftwareVersion()));
            }
            context.respond(describe(version));
        }
    }

    private boolean isMeantForAnother(ApiVersionsRequest request) {
        String askedCluster = request.clusterId();
        return (askedCluster != null && !askedCluster.equals(clusterId))
                || (request.nodeId() != -1 && request.nodeId() != nodeId);
    }

    private ApiVersionsResponse describe(short version) {
        ApiVersionsResponse response = new ApiVersionsResponse();
        for (ApiHandler<?> handler : served.get()) {
            int max = release == null
                    ? handler.maxVersion()
                    : Math.min(handler.maxVersion(), release.maxVersion(handler.apiKey()));
            if (max < handler.minVersion()) {
                continue;
            }
            response.apiKeys()
                    .add(new ApiVersionsResponse.ApiVersion()
                            .setApiKey(handler.apiKey().id())
                            .setMinVersion(
                                    handler.apiKey() == ApiKey.PRODUCE
                                            ? ADVERTISED_PRODUCE_VERSION
                                            : handler.minVersion())
                            .setMaxVersion((short) max));
        }
        supported.forEach((name, range) -> {
            if (range.min() > 0 || version >= FIRST_VERSION_WITH_LEVEL_ZERO) {
                response.supportedFeatures()
                        .add(new ApiVersionsResponse.SupportedFeatureKey()
                                .setName(name)
                                .setMinVersion(range.min())
                                .setMaxVersion(range.max()));
            }
        });
        MetadataImage image = metadata.get();
        if (!image.features().isEmpty()) {
            response.setFinalizedFeaturesEpoch(image.lastOffset());
            SortedMap<String, Short> levels = new TreeMap<>(image.features());
            if (kraftVersion.getAsInt() > 0) {
                levels.put(ControllerFeatures.KRAFT_VERSION, (short) kraftVersion.getAsInt());
            }
            levels.forEach((name, level) -> response.finalizedFeatures()
                    .add(new ApiVersionsResponse.FinalizedFeatureKey()
                            .setName(name)
                            .setMinVersionLevel(level)
                            .setMaxVersionLevel(level)));
        }
        return response;
    }

    @Override
    public ApiVersionsResponse errorResponse(ApiVersionsRequest request, short version, ErrorCode error) {
        ApiVersionsResponse response = new ApiVersionsResponse().setErrorCode(error.code());
        if (error == ErrorCode.UNSUPPORTED_VERSION) {
            response.apiKeys()
                    .add(new ApiVersionsResponse.ApiVersion()
                            .setApiKey(ApiKey.API_VERSIONS.id())
                            .setMinVersion(minVersion())
                            .setMaxVersion(maxVersion()));
        }
        return response;
    }
}
