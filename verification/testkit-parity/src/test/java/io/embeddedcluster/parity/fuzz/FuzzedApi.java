package io.embeddedcluster.parity.fuzz;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Generates random requests of one API, and knows which parts of the answers cannot be equal.
 *
 * <p>The constructor of a subclass sets the generator of each field, by the path of the field in the message, for example
 * {@code topics.partitions.timestamp}. The path is the same for all versions. Booleans need no generator, and arrays usually have one
 * element. Error messages next to error codes are not compared.
 */
class FuzzedApi {

    private static final Draw COUNT = Draw.oneOf(1, 1, 1, 1, 1, 2, 2, 3, 0);
    private static final Draw TRUTH = Draw.oneOf(true, false);

    /** Fields whose values each server chooses itself, in any message. */
    private static final Set<String> CHOSEN_BY_SERVER = Set.of("topic_id", "session_id", "cluster_id", "port");

    private final ApiKeys key;
    private final Map<String, Draw> draws = new HashMap<>();
    private final Set<String> unordered = new HashSet<>();
    private boolean asksCoordinator;
    private final Set<String> chosenByServer = new HashSet<>(CHOSEN_BY_SERVER);

    FuzzedApi(ApiKeys key) {
        this.key = key;
    }

    /** Sets the generator of a field; {@return this} */
    final FuzzedApi field(String path, Draw draw) {
        draws.put(path, draw);
        return this;
    }

    /** Declares that each server chooses the values of these fields itself, so that only their aliases are compared; {@return this} */
    final FuzzedApi chosenByServer(String... fields) {
        chosenByServer.addAll(List.of(fields));
        return this;
    }

    /**
     * Sends the requests to the first broker, which is the coordinator. No request names the same item twice, because no client does this,
     * and the servers answer differently.
     */
    final void askCoordinator() {
        asksCoordinator = true;
    }

    final boolean namesEachOnce() {
        return asksCoordinator;
    }

    /** Declares that the elements of these arrays have no defined order; {@return this} */
    final FuzzedApi unordered(String... arrays) {
        unordered.addAll(List.of(arrays));
        return this;
    }

    final boolean isUnordered(String array) {
        return unordered.contains(array);
    }

    final ApiKeys key() {
        return key;
    }

    final boolean isChosenByServer(String field) {
        return chosenByServer.contains(field);
    }

    final boolean isDrawn(String path) {
        return draws.containsKey(path);
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    final Object draw(String path, Type type, Scene scene) {
        Draw draw = draws.get(path);
        if (draw == null && type.isArray()) {
            draw = COUNT;
        } else if (draw == null && (type == Type.BOOLEAN || type instanceof Schema)) {
            draw = TRUTH;
        } else if (draw == null) {
            throw new IllegalStateException("nothing says how " + path + " of " + key + " is drawn");
        }
        return draw.draw(scene);
    }

    /** {@return the node id of the broker for the next request; by default, any broker} */
    int broker(Dice dice) {
        return !asksCoordinator && dice.isOneIn(4) ? 2 : 1;
    }

    /** {@return whether the server answers this request at all} */
    boolean isAnswered(Map<String, Object> request) {
        return true;
    }

    /**
     * Removes the parts of an answer that cannot be equal, and sorts the parts without an order. A comment in each implementation gives the
     * reason.
     */
    void normalise(Map<String, Object> answer, World world) {}

    /** Returns a value that represents the records in an answer. */
    Object describe(MemoryRecords records) {
        return DrawnRecords.describe(records);
    }

    /** Stores information from the answer of the real server. */
    void learn(Scene scene, Map<String, Object> answer) {}

    /** Returns the structures in an array of a message; empty if the message has no such array. */
    @SuppressWarnings("unchecked")
    static List<Map<String, Object>> each(Map<String, Object> parent, String array) {
        Object value = parent.get(array);
        return value == null ? List.of() : (List<Map<String, Object>>) value;
    }

    static int intOf(Map<String, Object> parent, String field) {
        return ((Number) parent.get(field)).intValue();
    }
}
