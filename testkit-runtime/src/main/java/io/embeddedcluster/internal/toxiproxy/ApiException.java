package io.embeddedcluster.internal.toxiproxy;

/** A request that fails. The status and the message are the same as Toxiproxy's. */
final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private final int status;

    private ApiException(int status, String message) {
        super(message);
        this.status = status;
    }

    static ApiException badBody(String reason) {
        return badRequest("bad request body: " + reason);
    }

    static ApiException badRequest(String message) {
        return new ApiException(BAD_REQUEST, message);
    }

    static ApiException notFound(String what) {
        return new ApiException(NOT_FOUND, what + " not found");
    }

    static ApiException alreadyExists(String what) {
        return new ApiException(CONFLICT, what + " already exists");
    }

    int status() {
        return status;
    }

    String text() {
        return String.valueOf(getMessage());
    }
}
