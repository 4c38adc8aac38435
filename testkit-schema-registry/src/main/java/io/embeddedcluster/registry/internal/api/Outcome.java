package io.embeddedcluster.registry.internal.api;

import io.embeddedcluster.registry.internal.store.Change;
import java.util.List;

/** The result of a request. The client gets the response only after the topic has the changes. */
public record Outcome(Response response, List<Change> changes) {

    static Outcome of(Object value) {
        return after(List.of(), value);
    }

    static Outcome after(List<Change> changes, Object value) {
        return new Outcome(Response.ok(value), changes);
    }
}
