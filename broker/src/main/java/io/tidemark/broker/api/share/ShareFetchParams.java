package io.tidemark.broker.api.share;

import io.tidemark.broker.protocol.message.ShareFetchRequest;

/**
 * The parameters of a ShareFetch request that apply to all its partitions.
 *
 * @param minBytes the number of bytes for which the response waits
 * @param maxBytes the maximum size of the records in the response
 * @param maxRecords the maximum number of records
 * @param batchSize the number of records in a range of acquired records
 * @param isStrict whether {@code maxRecords} splits record batches (KIP-1206)
 */
record ShareFetchParams(int minBytes, int maxBytes, int maxRecords, int batchSize, boolean isStrict) {
    private static final short FIRST_VERSION_WITH_ACQUIRE_MODE = 2;
    private static final byte RECORD_LIMIT = 1;

    static ShareFetchParams of(ShareFetchRequest request, short version, int brokerMaxBytes) {
        int maxBytes = Math.min(request.maxBytes(), brokerMaxBytes);
        return new ShareFetchParams(
                Math.min(request.minBytes(), maxBytes),
                maxBytes,
                // Unlike a Fetch, a request for no bytes does not get the first batch.
                maxBytes == 0 ? 0 : request.maxRecords(),
                Math.max(1, request.batchSize()),
                version >= FIRST_VERSION_WITH_ACQUIRE_MODE && request.shareAcquireMode() == RECORD_LIMIT);
    }
}
