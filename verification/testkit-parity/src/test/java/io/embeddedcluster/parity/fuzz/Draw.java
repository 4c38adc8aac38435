package io.embeddedcluster.parity.fuzz;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Generates the value of a field: a number, a text, a boolean, null, bytes, or an {@link Alias}. For an array, it generates the number of
 * elements, or null. For a nullable structure, any value that is not null means that the structure exists.
 */
@FunctionalInterface
interface Draw {

    /** Generates a value. The earlier fields of the request are already known. */
    Object draw(Scene scene);

    /** One of these values, each with the same probability. */
    static Draw oneOf(Object... values) {
        List<Object> all = Collections.unmodifiableList(Arrays.asList(values));
        return scene -> scene.dice().oneOf(all);
    }

    /** Usually the first value, and otherwise one of the others. */
    static Draw mostly(Object usual, Object... others) {
        Draw other = oneOf(others);
        return scene -> scene.dice().isOneIn(6) ? other.draw(scene) : usual;
    }

    /** Usually the first generator, and otherwise the second. */
    static Draw mostly(Draw usual, Draw other) {
        return scene -> (scene.dice().isOneIn(6) ? other : usual).draw(scene);
    }
}
