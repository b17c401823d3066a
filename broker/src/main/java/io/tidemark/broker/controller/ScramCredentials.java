package io.tidemark.broker.controller;

import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsRequest;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsResponse;
import io.tidemark.broker.protocol.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import io.tidemark.broker.protocol.metadata.RemoveUserScramCredentialRecord;
import io.tidemark.broker.protocol.metadata.UserScramCredentialRecord;
import io.tidemark.broker.security.sasl.ScramHash;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Decides on AlterUserScramCredentials (KIP-554). A request changes each user at most once, whatever the mechanism. The
 * metadata contains the keys that are derived from a password, and not the password.
 */
final class ScramCredentials {
    private ScramCredentials() {}

    static CommandResult<ApiMessage, AlterUserScramCredentialsResponse> alter(
            AlterUserScramCredentialsRequest request, MetadataImage image) {
        SortedMap<String, AlterUserScramCredentialsResult> results = new TreeMap<>();
        SortedMap<String, ApiMessage> records = new TreeMap<>();
        for (ScramCredentialDeletion deletion : request.deletions()) {
            change(deletion.name(), results, records, () -> {
                check(deletion.name(), deletion.mechanism(), image);
                return removal(deletion, image);
            });
        }
        for (ScramCredentialUpsertion upsertion : request.upsertions()) {
            change(
                    upsertion.name(),
                    results,
                    records,
                    () -> credential(upsertion, check(upsertion.name(), upsertion.mechanism(), image)));
        }
        return new CommandResult<>(
                List.copyOf(records.values()),
                new AlterUserScramCredentialsResponse().setResults(new ArrayList<>(results.values())));
    }

    /** A user gets the first error among its changes, and a second change is an error. */
    private static void change(
            String user,
            SortedMap<String, AlterUserScramCredentialsResult> results,
            SortedMap<String, ApiMessage> records,
            Supplier<ApiMessage> record) {
        AlterUserScramCredentialsResult result = results.computeIfAbsent(
                user,
                name -> new AlterUserScramCredentialsResult().setUser(name).setErrorMessage(null));
        if (records.remove(user) != null) {
            result.setErrorCode(ErrorCode.DUPLICATE_RESOURCE.code())
                    .setErrorMessage(
                            "The request changes user [" + user + "] more than once; send one request for each change");
        } else if (result.errorCode() == ErrorCode.NONE.code()) {
            try {
                records.put(user, record.get());
            } catch (Rejection e) {
                result.setErrorCode(e.error().code()).setErrorMessage(e.reason());
            }
        }
    }

    private static ScramHash check(String user, byte mechanism, MetadataImage image) {
        if (image.featureLevel(ControllerFeatures.METADATA_VERSION) < MetadataVersions.WITH_SCRAM) {
            throw new Rejection(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "SCRAM needs metadata.version " + MetadataVersions.nameOf(MetadataVersions.WITH_SCRAM));
        }
        if (user.isEmpty()) {
            throw new Rejection(ErrorCode.UNACCEPTABLE_CREDENTIAL, "The name of a user is empty");
        }
        ScramHash hash = ScramHash.forId(mechanism);
        if (hash == null) {
            throw new Rejection(
                    ErrorCode.UNSUPPORTED_SASL_MECHANISM,
                    "SCRAM mechanism [" + mechanism + "] is unknown; expected 1 (SHA-256) or 2 (SHA-512)");
        }
        return hash;
    }

    private static ApiMessage removal(ScramCredentialDeletion deletion, MetadataImage image) {
        if (image.carried().scramCredential(deletion.name(), deletion.mechanism()) == null) {
            throw new Rejection(
                    ErrorCode.RESOURCE_NOT_FOUND, "User [" + deletion.name() + "] has no such credential to delete");
        }
        return new RemoveUserScramCredentialRecord().setName(deletion.name()).setMechanism(deletion.mechanism());
    }

    private static ApiMessage credential(ScramCredentialUpsertion upsertion, ScramHash hash) {
        int iterations = upsertion.iterations();
        if (iterations < ScramHash.MIN_ITERATIONS || iterations > ScramHash.MAX_ITERATIONS) {
            throw new Rejection(
                    ErrorCode.UNACCEPTABLE_CREDENTIAL,
                    "The credential has [" + iterations + "] iterations; expected " + ScramHash.MIN_ITERATIONS + " to "
                            + ScramHash.MAX_ITERATIONS);
        }
        if (upsertion.saltedPassword().length == 0) {
            throw new Rejection(ErrorCode.UNACCEPTABLE_CREDENTIAL, "The salted password is empty");
        }
        return new UserScramCredentialRecord()
                .setName(upsertion.name())
                .setMechanism(upsertion.mechanism())
                .setSalt(upsertion.salt())
                .setStoredKey(hash.storedKey(upsertion.saltedPassword()))
                .setServerKey(hash.serverKey(upsertion.saltedPassword()))
                .setIterations(iterations);
    }
}
