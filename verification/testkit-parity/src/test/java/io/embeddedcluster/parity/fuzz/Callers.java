package io.embeddedcluster.parity.fuzz;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The clients in whose name the requests ask a coordinator: one member for each group, and one producer for each transactional id. The
 * latest answer of the real coordinator decides which one it is. With only one of each, no client waits for another.
 */
final class Callers {

    private final Caller nobody;
    private final Map<Object, Caller> callers = new HashMap<>();

    /**
     * One member or producer.
     *
     * @param id the member id or the producer id
     * @param epoch the member epoch, the generation or the producer epoch
     * @param protocol the API by which it joined
     */
    record Caller(Object id, int epoch, ApiKeys protocol) {}

    /** @param nobody the value of the id in a request before there is a member or producer */
    Callers(Object nobody) {
        this.nobody = new Caller(nobody, 0, ApiKeys.JOIN_GROUP);
    }

    /** Stores the current member or producer from the answer of a coordinator. */
    void told(Object key, Object id, Object epoch, ApiKeys protocol) {
        callers.put(key, new Caller(id, ((Number) epoch).intValue(), protocol));
    }

    /** {@return the groups or transactional ids in the answers of coordinators} */
    Set<Object> keys() {
        return callers.keySet();
    }

    /** {@return the member of a group, or the producer of a transactional id} */
    Caller of(Object key) {
        return callers.getOrDefault(key, nobody);
    }

    /** {@return the id of the member or producer for the group or transactional id in this field} */
    static Draw idBy(String field) {
        return scene -> callers(scene, field).of(scene.request().get(field)).id();
    }

    /** {@return the same, or no id if the member has joined by a different protocol, because a member cannot change its protocol} */
    static Draw idBy(String field, ApiKeys protocol) {
        return scene -> {
            Callers callers = callers(scene, field);
            Caller caller = callers.of(scene.request().get(field));
            return (caller.protocol() == protocol ? caller : callers.nobody).id();
        };
    }

    /** {@return its epoch or generation, or a similar number} */
    static Draw epochBy(String field) {
        return scene -> {
            int epoch = callers(scene, field).of(scene.request().get(field)).epoch();
            return scene.dice().isOneIn(6) ? scene.dice().oneOf(List.of(epoch + 1, epoch - 1, -1, 0)) : (Object) epoch;
        };
    }

    private static Callers callers(Scene scene, String field) {
        return field.equals("group_id")
                ? scene.world().members()
                : scene.world().producers();
    }
}
