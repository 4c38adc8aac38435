package io.embeddedcluster.parity.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.assertj.core.api.AbstractStringAssert;

/**
 * Sends the requests of one scripted case to both servers. The requests are about one share group, and about partition 0 of one topic.
 * Each method returns the answer of the real server as a text, so that the case can show that it has reached the intended situation.
 */
final class ShareScript {

    static final int GAP = 0;
    static final int ACCEPT = 1;
    static final int RELEASE = 2;
    static final int REJECT = 3;
    static final int RENEW = 4;

    private final World world;
    private final Settling settling;
    private final Sender sender;
    private int count;

    /** Compares the answers to a request in its newest version. */
    interface Sender {
        Exchange send(int number, FuzzedApi api, int broker, Map<String, Object> request) throws IOException;
    }

    ShareScript(World world, Settling settling, Sender sender) {
        this.world = world;
        this.settling = settling;
        this.sender = sender;
    }

    String group() {
        return world.name("queue");
    }

    String topic() {
        return world.name("home");
    }

    /** Sends a request to the first broker. The fields are pairs of a name and a value; a later pair replaces an earlier one. */
    AbstractStringAssert<?> send(FuzzedApi api, Object... fields) throws IOException {
        return send(api, Map.of("group_id", group()), fields);
    }

    private AbstractStringAssert<?> send(FuzzedApi api, Map<String, Object> usual, Object... fields)
            throws IOException {
        Map<String, Object> request = new LinkedHashMap<>(usual);
        for (int i = 0; i < fields.length; i += 2) {
            request.put((String) fields[i], fields[i + 1]);
        }
        Exchange exchange = sender.send(++count, api, (int) request.getOrDefault("broker", 1), request);
        return assertThat(exchange.real().toString()).as("the real answer to request %s, %s", count, request);
    }

    /** Sets a config of the group. */
    void configure(String name, String value) throws IOException {
        Map<String, Object> config = Map.of("name", name, "config_operation", 0, "value", value);
        send(
                        new FuzzedApi(ApiKeys.INCREMENTAL_ALTER_CONFIGS),
                        "validate_only",
                        false,
                        "resources",
                        List.of(Map.of("resource_type", 32, "resource_name", group(), "configs", List.of(config))))
                .contains("error_code=0");
        Map<String, Object> resource =
                Map.of("resource_type", 32, "resource_name", group(), "configuration_keys", List.of(name));
        settling.awaitAnswer(
                new FuzzedApi(ApiKeys.DESCRIBE_CONFIGS),
                Map.of("resources", List.of(resource), "include_synonyms", false, "include_documentation", false),
                answer -> answer.toString().contains("value=" + value + ","));
    }

    /** Writes batches with these numbers of records, and lets the group begin before the first batch. */
    void fill(int... counts) throws IOException {
        for (int each : counts) {
            produce(each);
        }
        alterOffset(0, 0).doesNotContainPattern("error_code=[^0]");
    }

    void produce(int records) throws IOException {
        send(
                        ShareDeliveryApis.produce(),
                        "acks",
                        -1,
                        "timeout_ms",
                        20_000,
                        "topic_data",
                        List.of(Map.of(
                                "topic_id",
                                topicId(),
                                "partition_data",
                                List.of(Map.of("index", 0, "records", DrawnRecords.plain(records))))))
                .contains("error_code=0");
    }

    private Object topicId() {
        return world.topics().get(topic());
    }

    AbstractStringAssert<?> heartbeat(String member, int epoch, Object... fields) throws IOException {
        Map<String, Object> usual =
                new HashMap<>(Map.of("group_id", group(), "member_id", member, "member_epoch", epoch));
        usual.put("subscribed_topic_names", epoch == 0 ? List.of(topic()) : null);
        return send(new ShareApis.Heartbeat(GroupApis::group, World::drawTopic), usual, fields);
    }

    AbstractStringAssert<?> alterOffset(int partition, long offset) throws IOException {
        return send(
                ShareApis.alterOffsets(GroupApis::group, World::drawTopic),
                "topics",
                List.of(Map.of(
                        "topic_name",
                        topic(),
                        "partitions",
                        List.of(Map.of("partition_index", partition, "start_offset", offset)))));
    }

    AbstractStringAssert<?> deleteOffsets() throws IOException {
        return send(ShareApis.deleteOffsets(), "topics", List.of(Map.of("topic_name", topic())));
    }

    AbstractStringAssert<?> offsets() throws IOException {
        return send(ShareApis.describeOffsets(GroupApis::group, World::drawTopic), ShareApis.allOffsets(group()));
    }

    AbstractStringAssert<?> describe() throws IOException {
        return send(ShareApis.describe(), "group_ids", List.of(group()), "include_authorized_operations", true);
    }

    AbstractStringAssert<?> deleteGroup() throws IOException {
        return send(new FuzzedApi(ApiKeys.DELETE_GROUPS), "groups_names", List.of(group()));
    }

    /** Fetches, and waits until there are records. */
    AbstractStringAssert<?> fetch(String member, int epoch, Object... fields) throws IOException {
        Map<String, Object> usual = session(member, epoch);
        usual.putAll(Map.of(
                "max_wait_ms",
                10_000,
                "min_bytes",
                1,
                "max_bytes",
                1_000_000,
                "max_records",
                500,
                "batch_size",
                500,
                "share_acquire_mode",
                0,
                "forgotten_topics_data",
                List.of()));
        return send(new ShareDeliveryApis.Delivery(ApiKeys.SHARE_FETCH), usual, fields);
    }

    /** Shows that a fetch gets no record. */
    void fetchNothing(String member, int epoch) throws IOException {
        fetch(member, epoch, "max_wait_ms", 300).contains("error_code=0").doesNotContain("acquired_records");
    }

    AbstractStringAssert<?> acknowledge(String member, int epoch, Object... batches) throws IOException {
        return acknowledgeWith(member, epoch, "topics", topics(0, batches));
    }

    AbstractStringAssert<?> acknowledgeWith(String member, int epoch, Object... fields) throws IOException {
        return send(new ShareDeliveryApis.Delivery(ApiKeys.SHARE_ACKNOWLEDGE), session(member, epoch), fields);
    }

    private Map<String, Object> session(String member, int epoch) {
        return new LinkedHashMap<>(Map.of(
                "group_id",
                group(),
                "member_id",
                member,
                "share_session_epoch",
                epoch,
                "is_renew_ack",
                false,
                "topics",
                topics(0)));
    }

    /** {@return the field {@code topics} with one partition and its acknowledgements} */
    List<Object> topics(int partition, Object... batches) {
        return List.of(Map.of(
                "topic_id",
                topicId(),
                "partitions",
                List.of(Map.of("partition_index", partition, "acknowledgement_batches", List.of(batches)))));
    }

    static Object batch(long firstOffset, long lastOffset, Integer... types) {
        return Map.of("first_offset", firstOffset, "last_offset", lastOffset, "acknowledge_types", List.of(types));
    }

    /** {@return how an answer shows acquired records} */
    static String acquired(long firstOffset, long lastOffset, int deliveryCount) {
        return "{first_offset=" + firstOffset + ", last_offset=" + lastOffset + ", delivery_count=" + deliveryCount
                + "}";
    }

    /** {@return how an answer shows an error} */
    static String error(Errors error) {
        return "error_code=" + error.code() + ",";
    }
}
