package io.embeddedcluster.registry.internal.api;

import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.store.Setting;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * A request with its route.
 *
 * @param variables the segments of the path, by the names that the route gives them
 */
public record Call(
        Request request, SchemaRegistryRequest kind, Map<String, String> variables, Function<Call, Outcome> handler) {

    /** {@return what the request leads to now} It changes nothing, and can take long, because it parses schemas. */
    public Outcome serve() {
        try {
            return handler.apply(this);
        } catch (RegistryException error) {
            return new Outcome(Response.of(error), List.of());
        }
    }

    /** {@return the subject in the path} */
    public Optional<String> namedSubject() {
        return Optional.ofNullable(variables.get("subject"));
    }

    /** {@return the subject in the path; {@link Setting#GLOBAL} for a route without a subject} */
    String subject() {
        return namedSubject().map(Call::withoutContext).orElse(Setting.GLOBAL);
    }

    static String withoutContext(String subject) {
        if (subject.startsWith(":.") || subject.startsWith(":*:")) {
            throw RegistryException.lacks("contexts, as in " + subject);
        }
        return subject;
    }

    String variable(String name) {
        return Objects.requireNonNull(variables.get(name), name);
    }
}
