package io.embeddedcluster.rabbitmq.internal.management;

import com.google.gson.JsonElement;
import io.embeddedcluster.rabbitmq.internal.definitions.Json;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP response.
 *
 * @param json the body, if there is one
 */
public record ApiResponse(int status, Optional<String> json, Map<String, String> headers) {

    static final int OK = 200;
    static final int CREATED = 201;
    static final int NO_CONTENT = 204;
    static final int BAD_REQUEST = 400;
    static final int UNAUTHORIZED = 401;
    static final int NOT_FOUND = 404;
    static final int METHOD_NOT_ALLOWED = 405;
    static final int PRECONDITION_FAILED = 412;
    static final int INTERNAL_ERROR = 500;
    static final int NOT_IMPLEMENTED = 501;
    static final int UNAVAILABLE = 503;

    static final ApiResponse DELETED = empty(NO_CONTENT);

    static ApiResponse empty(int status) {
        return new ApiResponse(status, Optional.empty(), Map.of());
    }

    static ApiResponse of(int status, JsonElement body) {
        return new ApiResponse(status, Optional.of(body.toString()), Map.of());
    }

    static ApiResponse error(int status, String error, String reason) {
        return of(status, Json.object("error", error, "reason", reason));
    }

    /** {@return the answer to a {@code PUT}} */
    static ApiResponse stored(boolean hasExisted) {
        return empty(hasExisted ? NO_CONTENT : CREATED);
    }
}
