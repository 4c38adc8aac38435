package io.embeddedcluster.registry.internal.bridge;

/** An error that the registry sends to its client. */
public final class RegistryException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    // Reference schema-registry#errors-and-missing-features: The registry returns the same error codes as Confluent's
    // registry, but the texts of the messages differ.
    /** The errors of the REST API. The first three digits of a code are its HTTP status. */
    public enum Code {
        BAD_REQUEST(400),
        UNAUTHORIZED(401),
        NO_SUBJECT(40401),
        NO_VERSION(40402),
        NO_SCHEMA(40403),
        SUBJECT_SOFT_DELETED(40404),
        SUBJECT_NOT_SOFT_DELETED(40405),
        VERSION_SOFT_DELETED(40406),
        VERSION_NOT_SOFT_DELETED(40407),
        NO_OWN_LEVEL(40408),
        NO_OWN_MODE(40409),
        INCOMPATIBLE(40901),
        BODY_TOO_LARGE(413),
        WRONG_MEDIA_TYPE(415),
        INVALID_SCHEMA(42201),
        INVALID_VERSION(42202),
        INVALID_LEVEL(42203),
        INVALID_MODE(42204),
        NOT_PERMITTED(42205),
        REFERENCE_EXISTS(42206),
        ID_DOES_NOT_MATCH(42207),
        INVALID_SUBJECT(42208),
        SCHEMA_TOO_LARGE(42209),
        STORE_FAILED(50001),
        STORE_TIMED_OUT(50002),
        /** A limit of the testkit. No client repeats such a request, or takes the answer for a verdict. */
        NOT_IMPLEMENTED(501);

        private final int number;

        Code(int number) {
            this.number = number;
        }
    }

    private final Code code;

    /** Makes an error with a message for the client. */
    public RegistryException(Code code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    // Reference schema-registry#errors-and-missing-features: An invalid schema, a missing reference, or a circle of
    // references gets the error code 42201.
    /** {@return the error for a schema that no registry accepts} */
    public static RegistryException invalidSchema(String reason) {
        return new RegistryException(Code.INVALID_SCHEMA, "Invalid schema: " + reason);
    }

    // Reference schema-registry#errors-and-missing-features: A request for a feature that our registry lacks gets the
    // status 501, with the name of the feature. The registry lacks [unlisted routes](#moments-and-routes), schema
    // contexts, rule sets, all configs except `compatibility` and `normalize`, and Protobuf's editions and groups.
    /** {@return the error for something that only this registry lacks} */
    public static RegistryException lacks(String what) {
        return new RegistryException(
                Code.NOT_IMPLEMENTED, "The schema registry of the testkit does not support " + what);
    }

    /** {@return the {@code error_code} of the answer} */
    public int errorCode() {
        return code.number;
    }
}
