package io.embeddedcluster.rabbitmq.internal.management;

import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;

/** Ends a call with one of RabbitMQ's errors. */
final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient ApiResponse response;

    ApiException(ApiResponse response) {
        super(response.toString(), null, false, false);
        this.response = response;
    }

    ApiException(int status, String error, String reason) {
        this(ApiResponse.error(status, error, reason));
    }

    /** {@return the error for a path that names no object} */
    static ApiException noObject() {
        return new ApiException(ApiResponse.NOT_FOUND, "Object Not Found", "Not Found");
    }

    /** {@return the error for another object that a request needs} */
    static ApiException notFound(String reason) {
        return new ApiException(ApiResponse.NOT_FOUND, "not_found", reason);
    }

    static ApiException badRequest(String reason) {
        return new ApiException(ApiResponse.BAD_REQUEST, "bad_request", reason);
    }

    static ApiException notAuthorised(String reason) {
        return new ApiException(ApiResponse.UNAUTHORIZED, "not_authorised", reason);
    }

    /** {@return the error for a declaration, a deletion or a purge that a channel has refused} */
    static ApiException of(AmqpException error) {
        return switch (error.code()) {
            case NOT_FOUND -> notFound(error.detail());
            case ACCESS_REFUSED, NOT_ALLOWED -> notAuthorised("Access refused.");
            default -> badRequest(error.detail());
        };
    }

    ApiResponse response() {
        return response;
    }
}
