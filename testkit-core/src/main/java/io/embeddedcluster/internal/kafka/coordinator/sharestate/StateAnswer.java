package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The answer of a share coordinator about one share-partition.
 *
 * @param state the stored state, as far as the request asks for it
 */
public record StateAnswer(ApiError error, ShareState state) {

    /** Returns an answer without a state. */
    public static StateAnswer of(ErrorCode error) {
        return refused(error, null);
    }

    static StateAnswer refused(ErrorCode error, @Nullable String message) {
        return new StateAnswer(new ApiError(error, message), ShareState.EMPTY);
    }

    static StateAnswer read(short errorCode, @Nullable String message, ShareState state) {
        return new StateAnswer(new ApiError(ErrorCode.of(errorCode), message), state);
    }

    short errorCode() {
        return error.error().code();
    }

    static StateAnswer negative(String number) {
        return refused(ErrorCode.INVALID_REQUEST, "The " + number + " cannot be a negative number.");
    }
}
