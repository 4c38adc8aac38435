package io.embeddedcluster.parity.fuzz;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The requests with which two members of a share group fetch and acknowledge records. All go to the first broker, which leads partition 0
 * of the topic. A fetch from several partitions could not be compared, because it ends as soon as one partition has records.
 */
final class ShareDeliveryApis {

    static final Set<ApiKeys> KEYS = Set.of(ApiKeys.SHARE_FETCH, ApiKeys.SHARE_ACKNOWLEDGE);

    private static final Draw QUEUE = scene -> scene.world().name("queue");
    private static final Draw HOME = scene -> scene.world().name("home");
    private static final Draw HOME_ID =
            scene -> scene.world().topics().get(scene.world().name("home"));

    private ShareDeliveryApis() {}

    static List<FuzzedApi> all() {
        return List.of(
                produce(),
                produce(),
                new ShareApis.Heartbeat(QUEUE, HOME),
                new Delivery(ApiKeys.SHARE_FETCH),
                new Delivery(ApiKeys.SHARE_FETCH),
                new Delivery(ApiKeys.SHARE_FETCH),
                new Delivery(ApiKeys.SHARE_ACKNOWLEDGE),
                new Delivery(ApiKeys.SHARE_ACKNOWLEDGE));
    }

    static FuzzedApi produce() {
        return new FuzzedApi(ApiKeys.PRODUCE)
                .field("transactional_id", Draw.oneOf((Object) null))
                .field("acks", Draw.oneOf(-1))
                .field("timeout_ms", Draw.oneOf(20_000))
                .field("topic_data.name", HOME)
                .field("topic_data.topic_id", HOME_ID)
                .field("topic_data.partition_data.index", Draw.oneOf(0))
                .field(
                        "topic_data.partition_data.records",
                        scene -> DrawnRecords.plain(1 + scene.dice().below(6)));
    }

    /** The next epoch of a share session, and the records that its latest fetch with records has acquired. */
    static final class Session {
        private int epoch;
        private long firstOffset;
        private long lastOffset;
    }

    /** Fetches or acknowledges. Most requests have the right epoch, and acknowledge records that the member holds. */
    static final class Delivery extends FuzzedApi {

        private static final String BATCHES = "topics.partitions.acknowledgement_batches";
        private static final int RENEW = 4;

        /** The offsets of the batch of acknowledgements that is being generated. */
        private long firstOffset;

        private long lastOffset;

        Delivery(ApiKeys key) {
            super(key);
            field("group_id", QUEUE);
            field("member_id", Draw.oneOf("a", "b"));
            // Only the scripts close sessions: both servers answer before the released records are available again.
            field(
                    "share_session_epoch",
                    scene -> scene.dice().isOneIn(10)
                            ? Draw.oneOf(0, -2, session(scene).epoch + 1).draw(scene)
                            : session(scene).epoch);
            // Kafka reads and writes the state in the background. A fetch that waits for less could miss records.
            field("max_wait_ms", Draw.oneOf(200));
            field("min_bytes", Draw.oneOf(1));
            field("max_bytes", Draw.oneOf(1_000_000));
            field("max_records", Draw.oneOf(1, 3, 500));
            field("batch_size", Draw.oneOf(2, 500));
            field("share_acquire_mode", Draw.oneOf(0, 1));
            field("is_renew_ack", Draw.mostly(false, true));
            field("topics", Draw.mostly(1, 0));
            field("topics.topic_id", HOME_ID);
            field("topics.partitions", Draw.oneOf(1));
            field("topics.partitions.partition_index", Draw.oneOf(0));
            field(
                    BATCHES,
                    scene -> intOf(scene.request(), "share_session_epoch")
                                    == 0
                                    != scene.dice().isOneIn(10)
                            ? 0
                            : Draw.mostly(1, 2, 0).draw(scene));
            field(
                    BATCHES + ".first_offset",
                    scene -> firstOffset = Math.max(
                            0,
                            session(scene).firstOffset
                                    + (int) Draw.mostly(0, 1, 2, -1).draw(scene)));
            // No range reaches from final records to one that was never acquired. If no record is in flight, Kafka 4.4
            // fails with an exception.
            field(
                    BATCHES + ".last_offset",
                    scene -> lastOffset =
                            (long) Draw.mostly(session(scene).lastOffset, firstOffset, firstOffset, firstOffset - 1)
                                    .draw(scene));
            field(
                    BATCHES + ".acknowledge_types",
                    scene -> Draw.oneOf(1, 1, 1, Math.max(0, lastOffset - firstOffset + 1))
                            .draw(scene));
            // observed: in Kafka, a fetch races with the release that it carries, and sometimes gets the released
            // records.
            Draw usualType = key == ApiKeys.SHARE_FETCH ? Draw.oneOf(1, 1, 1, 3) : Draw.oneOf(1, 2, 2, 3);
            field(BATCHES + ".acknowledge_types.each", Draw.mostly(usualType, Draw.oneOf(0, RENEW, RENEW, 5)));
            field("forgotten_topics_data", Draw.oneOf(0));
            unordered("responses", "partitions");
        }

        private static Session session(Scene scene) {
            return scene.world()
                    .shareSession(
                            scene.broker(),
                            scene.request().get("group_id"),
                            scene.request().get("member_id"));
        }

        @Override
        void learn(Scene scene, Map<String, Object> answer) {
            Session session = session(scene);
            session.epoch = intOf(answer, "error_code") == Errors.NONE.code()
                    ? intOf(scene.request(), "share_session_epoch") + 1
                    : 0;
            each(answer, "responses")
                    .forEach(topic -> each(topic, "partitions").forEach(partition -> {
                        List<Map<String, Object>> acquired = each(partition, "acquired_records");
                        if (!acquired.isEmpty()) {
                            session.firstOffset = intOf(acquired.get(0), "first_offset");
                            session.lastOffset = intOf(acquired.get(acquired.size() - 1), "last_offset");
                        }
                    }));
        }

        /** Whether Kafka names a partition without records and errors depends on the timing of its background work. */
        @Override
        void normalise(Map<String, Object> answer, World world) {
            if (key() == ApiKeys.SHARE_FETCH) {
                for (Map<String, Object> topic : each(answer, "responses")) {
                    each(topic, "partitions").forEach(partition -> partition.remove("acknowledge_error_message"));
                    each(topic, "partitions")
                            .removeIf(partition -> intOf(partition, "error_code") == 0
                                    && intOf(partition, "acknowledge_error_code") == 0
                                    && each(partition, "acquired_records").isEmpty());
                }
                each(answer, "responses")
                        .removeIf(topic -> each(topic, "partitions").isEmpty());
            }
        }
    }
}
