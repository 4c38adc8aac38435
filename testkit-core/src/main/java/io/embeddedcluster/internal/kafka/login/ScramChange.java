package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.Optional;

/**
 * An administrator's change of the credential of a user for one mechanism.
 *
 * @param mechanism the code in the protocol: 1 for SCRAM-SHA-256, 2 for SCRAM-SHA-512
 * @param password the new password; empty to delete the credential
 */
public record ScramChange(String user, byte mechanism, Optional<SaltedPassword> password) {

    private static final int MAX_ITERATIONS = 16_384;

    /** {@return why Kafka refuses this change, whatever credentials exist} */
    Optional<ApiError> refusal() {
        if (user.isEmpty()) {
            return refuse(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Username must not be empty");
        }
        if (ScramHash.of(mechanism).isEmpty()) {
            return refuse(ErrorCode.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism");
        }
        return password.flatMap(salted -> {
            if (salted.iterations < ScramCredential.ITERATIONS) {
                return refuse(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Too few iterations");
            }
            if (salted.iterations > MAX_ITERATIONS) {
                return refuse(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Too many iterations");
            }
            // Observed: broker 4.4 fails when it computes the keys.
            return salted.hashed.length == 0
                    ? refuse(ErrorCode.UNKNOWN_SERVER_ERROR, "The salted password is empty")
                    : Optional.empty();
        });
    }

    private static Optional<ApiError> refuse(ErrorCode error, String message) {
        return Optional.of(new ApiError(error, message));
    }

    /**
     * A password that the client has hashed.
     *
     * @param iterations how often it was hashed
     */
    @SuppressWarnings("ArrayRecordComponent") // no code compares passwords
    public record SaltedPassword(byte[] salt, int iterations, byte[] hashed) {}
}
