package io.embeddedcluster.parity.fuzz;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * The aliases of the values that one server has chosen. Both servers get the same requests in the same order, so the first value of one
 * server corresponds to the first value of the other. Equal answers then have equal aliases.
 */
final class Aliases {

    private final Map<Alias, Object> values = new HashMap<>();
    private final Map<Map.Entry<String, Object>, Alias> aliases = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();

    /** Returns the alias of a value, or a new alias for a new value. A value that means "none" has no alias. */
    Object of(String kind, Object value) {
        boolean isNone = value instanceof Number number ? number.longValue() <= 0 : Uuid.ZERO_UUID.equals(value);
        if (value == null || isNone) {
            return value;
        }
        return aliases.computeIfAbsent(Map.entry(kind, value), _ -> {
            Alias alias = new Alias(kind, counts.merge(kind, 1, Integer::sum));
            values.put(alias, value);
            return alias;
        });
    }

    /** Returns the value of this server for an alias. */
    Object valueOf(Alias alias) {
        Object value = values.get(alias);
        if (value == null) {
            throw new AssertionError("one server has told of " + alias + ", and the other has not");
        }
        return value;
    }
}
