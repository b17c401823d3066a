package io.tidemark.internal.lifecycle;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsRequest;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsResponse;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import io.tidemark.broker.protocol.message.DescribeUserScramCredentialsRequest;
import io.tidemark.broker.protocol.message.DescribeUserScramCredentialsResponse;
import io.tidemark.broker.security.sasl.ScramHash;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.security.ClusterSecurity;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.nodes.node.RepeatedCall.Answer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Changes the users for SCRAM. A change is in force on every running node on return. Thread-safe. */
public final class UserChanges {
    private final ClusterNodes nodes;
    private final ClusterSecurity security;
    private final List<ScramHash> declaredMechanisms;

    /** The SCRAM mechanisms for which all users have credentials. */
    private final List<ScramHash> mechanisms;
    /** The hashed passwords by user and password. A hash takes milliseconds. */
    private final Map<Login, byte[]> hashes = new ConcurrentHashMap<>();

    private record Login(ScramHash hash, String user, String password) {}

    UserChanges(ClusterNodes nodes, ClusterSecurity security, List<ScramHash> mechanisms) {
        this.nodes = nodes;
        this.security = security;
        this.declaredMechanisms = mechanisms;
        this.mechanisms = new CopyOnWriteArrayList<>(mechanisms);
    }

    /** Hashes the passwords of the declared users, so that they can be created quickly. */
    void prepare() {
        for (ScramHash hash : mechanisms) {
            security.declaredPasswords().forEach((user, password) -> hashed(new Login(hash, user, password)));
        }
    }

    private byte[] hashed(Login login) {
        return hashes.computeIfAbsent(
                login, key -> key.hash().saltedPassword(key.password(), salt(key.user()), ScramHash.MIN_ITERATIONS));
    }

    /** Returns a salt that is not random, because the passwords of a test need no protection. */
    private static byte[] salt(String user) {
        return user.getBytes(StandardCharsets.UTF_8);
    }

    /** Gives the users credentials for a mechanism that a restart has added. Those that the test has created stay. */
    synchronized void addMechanism(ScramHash hash) {
        if (mechanisms.contains(hash)) {
            return;
        }
        if (nodes.runningBrokerIds().isEmpty()) {
            throw new IllegalStateException(
                    "Cannot create the credentials for " + hash.mechanism() + ": no broker runs; restart one first");
        }
        AlterUserScramCredentialsRequest request = new AlterUserScramCredentialsRequest();
        security.passwords().forEach((user, password) -> {
            if (!mayHave(user, hash)) {
                addTo(request, new Login(hash, user, password));
            }
        });
        if (!request.upsertions().isEmpty()) {
            alter(request, false);
        }
        mechanisms.add(hash);
    }

    /** Creates a user, or changes the password of an existing one. */
    public void put(String user, String password) {
        requireScram();
        upsert(Map.of(user, password));
    }

    public synchronized void delete(String user) {
        requireScram();
        mechanisms.forEach(hash -> deleteCredential(user, hash.id(), mayHave(user, hash)));
        security.remove(user);
    }

    /** Creates the declared users again with their first passwords. */
    void restore() {
        if (!mechanisms.isEmpty() && !security.declaredPasswords().isEmpty()) {
            upsert(security.declaredPasswords());
        }
    }

    /** Deletes the SCRAM credentials that the cluster did not start with, also those that an admin client has created. */
    void deleteUndeclared() {
        mechanisms.retainAll(declaredMechanisms);
        Map<String, String> declared = security.declaredPasswords();
        describe()
                .results()
                .forEach(user -> user.credentialInfos().forEach(credential -> {
                    if (!declared.containsKey(user.user())
                            || mechanisms.stream().noneMatch(hash -> hash.id() == credential.mechanism())) {
                        deleteCredential(user.user(), credential.mechanism(), true);
                    }
                }));
        security.passwords().keySet().stream()
                .filter(user -> !declared.containsKey(user))
                .forEach(security::remove);
    }

    private DescribeUserScramCredentialsResponse describe() {
        return nodes.callBroker(
                new DescribeUserScramCredentialsRequest().setUsers(null),
                DescribeUserScramCredentialsResponse.class,
                "list the users");
    }

    /** Returns false if a credential is known to be missing. Only brokers list them. */
    private boolean mayHave(String user, ScramHash hash) {
        Readiness.awaitNewestMetadata(nodes);
        return nodes.runningBrokerIds().isEmpty()
                || describe().results().stream()
                        .filter(known -> known.user().equals(user))
                        .flatMap(known -> known.credentialInfos().stream())
                        .anyMatch(credential -> credential.mechanism() == hash.id());
    }

    private void deleteCredential(String user, byte mechanism, boolean exists) {
        AlterUserScramCredentialsRequest request = new AlterUserScramCredentialsRequest();
        request.deletions().add(new ScramCredentialDeletion().setName(user).setMechanism(mechanism));
        alter(request, exists);
    }

    /** A request may name each user only once, so each mechanism has its own. */
    private void upsert(Map<String, String> passwords) {
        for (ScramHash hash : mechanisms) {
            AlterUserScramCredentialsRequest request = new AlterUserScramCredentialsRequest();
            passwords.forEach((user, password) -> addTo(request, new Login(hash, user, password)));
            alter(request, false);
        }
        passwords.forEach(security::setPassword);
    }

    private void requireScram() {
        if (!security.security().isScram()) {
            throw new IllegalStateException("The users of a cluster with security " + security.security()
                    + " cannot change while it runs; start it with SCRAM_SHA_512 or another SCRAM mechanism");
        }
    }

    private void addTo(AlterUserScramCredentialsRequest request, Login login) {
        request.upsertions()
                .add(new ScramCredentialUpsertion()
                        .setName(login.user())
                        .setMechanism(login.hash().id())
                        .setIterations(ScramHash.MIN_ITERATIONS)
                        .setSalt(salt(login.user()))
                        .setSaltedPassword(hashed(login)));
    }

    private void alter(AlterUserScramCredentialsRequest request, boolean deletesExisting) {
        Answer<AlterUserScramCredentialsResponse> answer =
                nodes.askController(request, AlterUserScramCredentialsResponse.class, "change the users");
        for (AlterUserScramCredentialsResult result : answer.response().results()) {
            if (result.errorCode() != ErrorCode.NONE.code()
                    && !(deletesExisting && answer.isRepetition(result.errorCode(), ErrorCode.RESOURCE_NOT_FOUND))) {
                throw new ClusterException("Could not change user [" + result.user() + "]: "
                        + ErrorCode.forCode(result.errorCode()) + ", " + result.errorMessage());
            }
        }
        Readiness.awaitNewestMetadata(nodes);
    }
}
