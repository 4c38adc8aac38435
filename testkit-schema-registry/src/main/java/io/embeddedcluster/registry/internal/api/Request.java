package io.embeddedcluster.registry.internal.api;

import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import io.embeddedcluster.registry.internal.store.Fields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One request of a client. Each method throws a {@link RegistryException} for a value that is not allowed.
 *
 * @param path the decoded segments
 * @param query the decoded values of each parameter
 */
public record Request(String method, List<String> path, Map<String, List<String>> query, String body) {

    Optional<String> parameter(String name) {
        return parameters(name).stream().findFirst().filter(value -> !value.isEmpty());
    }

    List<String> parameters(String name) {
        return query.getOrDefault(name, List.of());
    }

    /** Python's client writes {@code True}. */
    boolean flag(String name) {
        return parameter(name).map(Boolean::parseBoolean).orElse(false);
    }

    /** {@return the part of a list that {@code offset} and {@code limit} select} A negative limit is no limit. */
    <T> List<T> page(Stream<T> all) {
        int limit = number("limit").orElse(-1);
        return all.skip(Math.max(0, number("offset").orElse(0)))
                .limit(limit < 0 ? Long.MAX_VALUE : limit)
                .toList();
    }

    private Optional<Integer> number(String name) {
        return parameter(name)
                .map(text -> integer(text)
                        .orElseThrow(() -> new RegistryException(
                                Code.BAD_REQUEST, name + ": " + text + " (expected: an integer)")));
    }

    static Optional<Integer> integer(String text) {
        try {
            return Optional.of(Integer.valueOf(text));
        } catch (NumberFormatException noInteger) {
            return Optional.empty();
        }
    }

    Fields fields() {
        return Fields.parse(body);
    }

    @Override
    public String toString() {
        return method + " /" + String.join("/", path);
    }
}
