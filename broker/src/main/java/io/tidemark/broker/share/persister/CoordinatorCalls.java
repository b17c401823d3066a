package io.tidemark.broker.share.persister;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.share.state.ShareKey;
import io.tidemark.broker.share.state.ShareStateAnswer;
import io.tidemark.broker.transport.Peer;
import io.tidemark.broker.types.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Batches the calls to one share coordinator: those of the same kind and group that arrive during a request go together
 * in one of the next.
 */
final class CoordinatorCalls {
    private final Endpoint endpoint;
    private final Peer peer;
    private final long timeoutMs;
    private final List<Waiting<?, ?, ?>> waiting = new ArrayList<>();
    private boolean isUnderWay;

    private record Waiting<C extends StateCall, Q extends ApiMessage, R extends ApiMessage>(
            StateApi<C, Q, R> api, C call, Consumer<ShareStateAnswer> answer) {
        String groupId() {
            return call.key().groupId();
        }
    }

    CoordinatorCalls(Endpoint endpoint, Peer peer, long timeoutMs) {
        this.endpoint = endpoint;
        this.peer = peer;
        this.timeoutMs = timeoutMs;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    <C extends StateCall, Q extends ApiMessage, R extends ApiMessage> void add(
            StateApi<C, Q, R> api, C call, Consumer<ShareStateAnswer> answer) {
        waiting.add(new Waiting<>(api, call, answer));
        sendNext();
    }

    void close() {
        List<Waiting<?, ?, ?>> dropped = new ArrayList<>(waiting);
        waiting.clear();
        peer.close();
        dropped.forEach(each -> each.answer.accept(failed()));
    }

    private static ShareStateAnswer failed() {
        return ShareStateAnswer.refused(ErrorCode.NETWORK_EXCEPTION, null);
    }

    private void sendNext() {
        if (!isUnderWay && !waiting.isEmpty()) {
            send(waiting.getFirst());
        }
    }

    private <C extends StateCall, Q extends ApiMessage, R extends ApiMessage> void send(Waiting<C, Q, R> first) {
        Map<ShareKey, Consumer<ShareStateAnswer>> sent = new LinkedHashMap<>();
        List<C> calls = take(first, sent);
        isUnderWay = true;
        peer.send(first.api.request(first.groupId(), calls), timeoutMs, new Peer.Reply() {
            @Override
            public void onResponse(ApiMessage response) {
                Map<ShareKey, ShareStateAnswer> answers = answersOf(first, response);
                end(() -> sent.forEach((key, answer) -> answer.accept(answers.getOrDefault(key, failed()))));
            }

            @Override
            public void onFailure(IOException cause) {
                end(() -> sent.values().forEach(answer -> answer.accept(failed())));
            }
        });
    }

    /** Reads the answers. The cast is safe because the response belongs to a request of the same API. */
    @SuppressWarnings("unchecked")
    private static <R extends ApiMessage> Map<ShareKey, ShareStateAnswer> answersOf(
            Waiting<?, ?, R> first, ApiMessage response) {
        return first.api.answers(first.groupId(), (R) response);
    }

    /** Takes the calls that fit into one request with the first: at most one for each share partition. */
    @SuppressWarnings("unchecked")
    private <C extends StateCall> List<C> take(Waiting<C, ?, ?> first, Map<ShareKey, Consumer<ShareStateAnswer>> sent) {
        List<C> calls = new ArrayList<>();
        for (Iterator<Waiting<?, ?, ?>> each = waiting.iterator(); each.hasNext(); ) {
            Waiting<?, ?, ?> next = each.next();
            boolean fits = next.api.apiKey() == first.api.apiKey()
                    && next.groupId().equals(first.groupId())
                    && !sent.containsKey(next.call.key());
            if (fits) {
                each.remove();
                calls.add((C) next.call);
                sent.put(next.call.key(), next.answer);
            }
        }
        return calls;
    }

    /** Sends the calls that wait before it delivers the answers, because the receivers may make new ones. */
    private void end(Runnable answers) {
        isUnderWay = false;
        sendNext();
        answers.run();
    }
}
