package io.tidemark.broker.share.persister;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.share.state.ShareStateAnswer;
import io.tidemark.broker.types.Uuid;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Converts the calls of one kind to and from the messages of their API. Both ends use it: the handlers of the share
 * coordinator, and {@link SharePersister}.
 *
 * @param <C> the kind of call
 * @param <Q> the request
 * @param <R> the response
 */
public interface StateApi<C extends StateCall, Q extends ApiMessage, R extends ApiMessage> {
    ApiKey apiKey();

    /** Creates the request with the calls, which must belong to the same group. */
    Q request(String groupId, List<C> calls);

    /** Returns the calls of a request. */
    List<C> calls(Q request);

    /** Creates the response to a request. */
    R response(List<Answered> answers);

    /** Returns the answers of a response. */
    Map<ShareKey, ShareStateAnswer> answers(String groupId, R response);

    /** An answer with its share partition. */
    record Answered(ShareKey key, ShareStateAnswer answer) {}

    /** Returns the entry of a response that has the same topic as a new one. If there is none, adds the new one. */
    static <T> T entry(List<T> entries, Function<T, Uuid> topicId, T added) {
        for (T entry : entries) {
            if (topicId.apply(entry).equals(topicId.apply(added))) {
                return entry;
            }
        }
        entries.add(added);
        return added;
    }
}
