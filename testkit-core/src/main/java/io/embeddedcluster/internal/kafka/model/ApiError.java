package io.embeddedcluster.internal.kafka.model;

import org.jspecify.annotations.Nullable;

// Reference kafka#answers: The texts of our error messages differ from Kafka's texts, or are missing. We use Kafka's
// texts only when a broker rejects individual records of a batch.
/**
 * The result of an operation without a value, as Kafka's responses contain it.
 *
 * @param error NONE if the operation succeeded
 * @param message the reason of the error; null if there is no error, or if its code says enough
 */
public record ApiError(ErrorCode error, @Nullable String message) {

    /** The operation succeeded. */
    public static final ApiError NONE = new ApiError(ErrorCode.NONE, null);
}
