package io.embeddedcluster.parity.fuzz;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/** Deletes topics that random requests have created, one topic with records, and topics that do not exist. */
final class FuzzedDeleteTopics extends FuzzedApi {

    FuzzedDeleteTopics() {
        super(ApiKeys.DELETE_TOPICS);
        field("topic_names.each", FuzzedDeleteTopics::name);
        field("topics.name", Draw.mostly(FuzzedDeleteTopics::name, Draw.oneOf((Object) null)));
        field("topics.topic_id", FuzzedDeleteTopics::id);
        field("timeout_ms", Draw.oneOf(20_000));
        unordered("responses");
    }

    private static Object name(Scene scene) {
        return scene.world().name(scene.dice().oneOf(List.of("a", "a", "b", "b", "c.d", "c_d", "doomed", "none")));
    }

    private static Object id(Scene scene) {
        Object id = scene.dice().isOneIn(3) ? scene.world().topics().get(name(scene)) : null;
        return id == null ? Uuid.ZERO_UUID : id;
    }

    /** As in Kafka with ZooKeeper, only the controller serves this request. */
    @Override
    int broker(Dice dice) {
        return 1;
    }

    @Override
    void learn(Scene scene, Map<String, Object> answer) {
        for (Map<String, Object> topic : each(answer, "responses")) {
            if (intOf(topic, "error_code") == 0) {
                scene.world().deleted((String) topic.get("name"));
            }
        }
    }
}
