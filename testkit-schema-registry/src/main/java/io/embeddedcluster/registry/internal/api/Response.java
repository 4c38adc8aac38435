package io.embeddedcluster.registry.internal.api;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import io.embeddedcluster.registry.internal.bridge.RegistryException;

/** The HTTP status and the body of an answer. */
public record Response(int status, String body) {

    private static final int OK = 200;
    private static final int HIGHEST_STATUS = 599;
    private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

    static Response ok(Object value) {
        return verbatim(JSON.toJson(value));
    }

    static Response verbatim(String body) {
        return new Response(OK, body);
    }

    /** {@return the answer for an error} */
    public static Response of(RegistryException error) {
        return error(error.errorCode(), String.valueOf(error.getMessage()));
    }

    /** {@return the answer for a code of three or five digits} */
    public static Response error(int errorCode, String message) {
        JsonObject json = new JsonObject();
        json.addProperty("error_code", errorCode);
        json.addProperty("message", message);
        return new Response(errorCode > HIGHEST_STATUS ? errorCode / 100 : errorCode, JSON.toJson(json));
    }

    /** {@return whether the answer is no error} */
    public boolean isOk() {
        return status == OK;
    }
}
