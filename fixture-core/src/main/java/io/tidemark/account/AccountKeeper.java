package io.tidemark.account;

import io.tidemark.broker.faults.event.NodeEvent.ClientMessage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.EntityVisitor;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ListOffsetsRequest;
import io.tidemark.broker.protocol.message.ListOffsetsResponse;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.protocol.message.OffsetFetchResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.types.Uuid;
import io.tidemark.html.Html;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps the account of one cluster. Thread-safe. */
public final class AccountKeeper {
    /** The client with which the fixture inspects Apache Kafka. */
    private static final String FIXTURE = "tidemark-fixture";

    private static final int MOST = 1_000;
    private static final int LONGEST_TEXT = 300;

    private final LongSupplier clockMs;
    private final Newest<Uuid, String> topicNames = new Newest<>(10 * MOST);
    private final Newest<String, ClientProfile> clients = new Newest<>(MOST);
    private final Newest<List<Object>, ErrorSeen> errors = new Newest<>(MOST);
    private final CloseCallBook closeCalls = new CloseCallBook();
    private WriteBook writes = new WriteBook();
    private ReadBook reads = new ReadBook();
    private CoordinatorBook coordinators = new CoordinatorBook();

    public AccountKeeper(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    static String shortened(@Nullable String text) {
        if (text == null) {
            return "";
        }
        return text.length() <= LONGEST_TEXT ? text : Html.shortened(text, LONGEST_TEXT);
    }

    public synchronized void add(int nodeId, ClientMessage message) {
        String clientId = shortened(message.clientId());
        if (clientId.equals(FIXTURE)) {
            return;
        }
        When now = now();
        ClientProfile client = clients.get(clientId);
        if (client == null) {
            client = new ClientProfile(clientId, now);
        }
        clients.put(clientId, client);
        Call call = new Call(now, nodeId, message.linkId(), client, message.api(), topicNames, errors);
        if (message.isRequest()) {
            client.onRequest(call.api(), now);
            onRequest(call, message.body(), message.version());
            closeCalls.onRequest(call, message.body());
        } else {
            onAnswer(call, message.body());
        }
    }

    private void onRequest(Call call, ApiMessage request, short version) {
        if (request instanceof ProduceRequest produce) {
            writes.onRequest(call, produce);
        } else if (request instanceof FetchRequest fetch) {
            reads.onRequest(call, fetch);
        } else if (request instanceof ListOffsetsRequest list) {
            reads.onRequest(call, list);
        } else if (request instanceof MetadataRequest metadata) {
            call.client().asksForAllTopics = metadata.topics() == null;
            metadata.visitEntities(
                    new EntityVisitor() {
                        @Override
                        public void topic(String name, Uuid topicId) {
                            if (!name.isEmpty()) {
                                call.client().onTopic(name);
                            }
                        }
                    },
                    version);
        } else {
            coordinators.onRequest(call, request, version);
        }
    }

    private void onAnswer(Call call, ApiMessage answer) {
        if (answer instanceof ProduceResponse produce) {
            writes.onAnswer(call, produce);
        } else if (answer instanceof FetchResponse fetch) {
            reads.onAnswer(call, fetch);
        } else if (answer instanceof ListOffsetsResponse list) {
            reads.onAnswer(call, list);
        } else if (answer instanceof OffsetFetchResponse committed) {
            reads.onAnswer(call, committed);
        } else if (answer instanceof CreateTopicsResponse created) {
            created.topics().forEach(topic -> call.succeeds(topic.name(), topic.errorCode(), topic.errorMessage()));
        } else if (answer instanceof MetadataResponse metadata) {
            metadata.topics().forEach(topic -> {
                String name = topic.name();
                if (name != null && call.succeeds(name, topic.errorCode(), null)) {
                    topicNames.put(topic.topicId(), name);
                }
            });
        } else {
            coordinators.onAnswer(call, answer);
            if (answer instanceof EndTxnResponse end) {
                closeCalls.onAnswer(call, end);
            }
        }
    }

    public When now() {
        return new When(clockMs.getAsLong(), System.nanoTime());
    }

    /** Begins anew, as after a reset. Clients that stay may still use the ids of topics. */
    public synchronized void clear() {
        clients.clear();
        errors.clear();
        closeCalls.clear();
        writes = new WriteBook();
        reads = new ReadBook();
        coordinators = new CoordinatorBook();
    }

    public synchronized Account copy() {
        SortedMap<String, ClientProfile> profiles = new TreeMap<>();
        clients.values().forEach(client -> profiles.put(client.id(), client.copy()));
        return new Account(
                now(),
                Collections.unmodifiableMap(profiles),
                writes.writes.values(),
                reads.deliveries.values(),
                reads.seeks.values(),
                reads.positions.toMap(),
                coordinators.commits.values(),
                coordinators.milestones.values(),
                errors.values(),
                closeCalls.calls.values(),
                writes.writes.isComplete(),
                reads.isComplete());
    }
}
