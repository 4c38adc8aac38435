package io.embeddedcluster.parity.fuzz;

import static io.embeddedcluster.parity.fuzz.ShareScript.ACCEPT;
import static io.embeddedcluster.parity.fuzz.ShareScript.GAP;
import static io.embeddedcluster.parity.fuzz.ShareScript.REJECT;
import static io.embeddedcluster.parity.fuzz.ShareScript.RELEASE;
import static io.embeddedcluster.parity.fuzz.ShareScript.RENEW;
import static io.embeddedcluster.parity.fuzz.ShareScript.acquired;
import static io.embeddedcluster.parity.fuzz.ShareScript.batch;
import static io.embeddedcluster.parity.fuzz.ShareScript.error;
import static org.apache.kafka.common.protocol.Errors.FENCED_MEMBER_EPOCH;
import static org.apache.kafka.common.protocol.Errors.GROUP_ID_NOT_FOUND;
import static org.apache.kafka.common.protocol.Errors.GROUP_MAX_SIZE_REACHED;
import static org.apache.kafka.common.protocol.Errors.INCONSISTENT_GROUP_PROTOCOL;
import static org.apache.kafka.common.protocol.Errors.INVALID_RECORD_STATE;
import static org.apache.kafka.common.protocol.Errors.INVALID_REQUEST;
import static org.apache.kafka.common.protocol.Errors.INVALID_SHARE_SESSION_EPOCH;
import static org.apache.kafka.common.protocol.Errors.NON_EMPTY_GROUP;
import static org.apache.kafka.common.protocol.Errors.NOT_LEADER_OR_FOLLOWER;
import static org.apache.kafka.common.protocol.Errors.SHARE_SESSION_NOT_FOUND;
import static org.apache.kafka.common.protocol.Errors.UNKNOWN_MEMBER_ID;
import static org.apache.kafka.common.protocol.Errors.UNKNOWN_TOPIC_OR_PARTITION;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The situations of share groups that random requests rarely reach. A case with bad input ends by showing that no record is lost. */
final class ShareCases {

    private static final String ANY_ERROR = "error_code=[^0]";

    private final Map<String, ThrowingConsumer<ShareScript>> cases = new LinkedHashMap<>();

    private ShareCases() {}

    /** {@return the cases by their names} */
    static Map<String, ThrowingConsumer<ShareScript>> all() {
        ShareCases all = new ShareCases();
        all.members();
        all.offsets();
        all.otherKinds();
        all.sessions();
        all.deliveries();
        all.limits();
        all.badAcknowledgements();
        all.locks();
        return all.cases;
    }

    private void members() {
        cases.put("a member gets its partitions with the second heartbeat", s -> {
            s.heartbeat("m", 0).contains("member_epoch=2", "topic_partitions=[]");
            s.heartbeat("m", 2).contains("member_epoch=3", "partitions=[0, 1]");
            s.heartbeat("m", 2).contains("member_epoch=3", "assignment=null");
            s.describe().contains("Stable");
            s.heartbeat("m", 4).contains(error(FENCED_MEMBER_EPOCH));
            s.heartbeat("other", 0).contains(error(GROUP_MAX_SIZE_REACHED));
            s.heartbeat("m", -1).contains("member_epoch=-1");
            s.heartbeat("m", 3).contains(error(UNKNOWN_MEMBER_ID));
            s.describe().contains("Empty");
            s.heartbeat("m", 0).contains("partitions=[0, 1]");
        });
        cases.put("a new group begins after the last record", s -> {
            s.produce(3);
            s.heartbeat("m", 0);
            s.offsets().contains("start_offset=-1");
            s.fetchNothing("m", 0);
            s.produce(2);
            s.fetch("m", 1).contains(acquired(3, 4, 1));
        });
        cases.put("a new group can begin at the first record", s -> {
            s.configure("share.auto.offset.reset", "earliest");
            s.produce(3);
            s.heartbeat("m", 0);
            s.fetch("m", 0).contains(acquired(0, 2, 1));
        });
        cases.put("a partition without a state delivers nothing", s -> {
            s.produce(3);
            s.fetch("a", 0, "max_wait_ms", 1000).doesNotContain("first_offset");
        });
    }

    private void offsets() {
        cases.put("only an empty group can be changed or deleted", s -> {
            s.deleteOffsets().contains(error(GROUP_ID_NOT_FOUND));
            s.fill(5);
            s.describe().contains("Empty");
            s.heartbeat("m", 0);
            s.alterOffset(0, 2).contains(error(NON_EMPTY_GROUP));
            s.deleteOffsets().contains(error(NON_EMPTY_GROUP));
            s.deleteGroup().contains("error_code=" + NON_EMPTY_GROUP.code());
            s.heartbeat("m", -1);
            s.alterOffset(0, 2).doesNotContainPattern(ANY_ERROR);
            s.offsets().contains("start_offset=2");
            s.deleteOffsets().doesNotContainPattern(ANY_ERROR);
            s.deleteOffsets().contains("error_code=" + UNKNOWN_TOPIC_OR_PARTITION.code());
            s.offsets().contains("topics=[]");
            s.deleteGroup().contains("error_code=0");
            s.describe().contains(error(GROUP_ID_NOT_FOUND));
        });
        cases.put("the lag leaves out the final records", s -> {
            s.fill(10);
            s.fetch("a", 0);
            s.acknowledge("a", 1, batch(0, 2, ACCEPT), batch(5, 6, REJECT));
            s.offsets().contains("lag=5");
        });
        cases.put("offsets of partitions that do not exist are refused", s -> {
            s.alterOffset(7, 0).contains("error_code=" + UNKNOWN_TOPIC_OR_PARTITION.code());
            s.describe().contains("Empty");
            s.alterOffset(-1, 0).contains(error(Errors.UNKNOWN_SERVER_ERROR));
            s.offsets().contains("topics=[]");
        });
    }

    private void otherKinds() {
        cases.put("a share group refuses the requests of other groups", s -> {
            s.fill(3);
            s.send(
                            new FuzzedApi(ApiKeys.JOIN_GROUP),
                            "session_timeout_ms",
                            60_000,
                            "rebalance_timeout_ms",
                            60_000,
                            "member_id",
                            "",
                            "protocol_type",
                            "consumer",
                            "protocols",
                            List.of(Map.of("name", "range", "metadata", ByteBuffer.allocate(0))))
                    .contains(error(INCONSISTENT_GROUP_PROTOCOL));
            joinConsumerGroup(s).contains(error(GROUP_ID_NOT_FOUND));
            s.fetch("a", 0).contains(acquired(0, 2, 1));
        });
        cases.put("a consumer group refuses the requests of share groups", s -> {
            joinConsumerGroup(s).contains("error_code=0");
            s.heartbeat("m", 0).contains(error(GROUP_ID_NOT_FOUND));
            s.describe().contains(error(GROUP_ID_NOT_FOUND));
            s.alterOffset(0, 0).contains(error(GROUP_ID_NOT_FOUND));
            s.deleteOffsets().contains(error(GROUP_ID_NOT_FOUND));
            s.offsets().contains("topics=[]");
        });
    }

    private static AbstractStringAssert<?> joinConsumerGroup(ShareScript s) throws IOException {
        return s.send(
                new FuzzedApi(ApiKeys.CONSUMER_GROUP_HEARTBEAT),
                "member_id",
                "c",
                "member_epoch",
                0,
                "rebalance_timeout_ms",
                60_000,
                "subscribed_topic_names",
                List.of(s.topic()),
                "topic_partitions",
                List.of());
    }

    private void sessions() {
        cases.put("wrong session epochs are refused", s -> {
            s.fill(3);
            s.fetch("a", 1).contains(error(SHARE_SESSION_NOT_FOUND));
            s.acknowledge("a", -1).contains(error(SHARE_SESSION_NOT_FOUND));
            s.acknowledge("a", 0, batch(0, 2, ACCEPT)).contains(error(INVALID_SHARE_SESSION_EPOCH));
            s.fetch("a", 0, "topics", s.topics(0, batch(0, 2, ACCEPT))).contains(error(INVALID_REQUEST));
            s.fetch("a", 0).contains(acquired(0, 2, 1));
            s.fetch("a", 2).contains(error(INVALID_SHARE_SESSION_EPOCH));
            s.acknowledge("a", 7, batch(0, 2, ACCEPT)).contains(error(INVALID_SHARE_SESSION_EPOCH));
            s.acknowledge("a", -1);
            s.fetch("b", 0, "max_wait_ms", 1000).contains(acquired(0, 2, 2));
        });
        cases.put("a new session keeps the locks, and a closed one frees them", s -> {
            s.fill(4);
            s.fetch("a", 0);
            s.fetchNothing("a", 0);
            s.fetch("a", -1, "topics", s.topics(0, batch(0, 1, ACCEPT))).doesNotContainPattern(ANY_ERROR);
            s.fetch("b", 0, "max_wait_ms", 1000).contains(acquired(2, 3, 2));
        });
        cases.put("ids and partitions are checked", s -> {
            s.fill(2);
            s.fetch("", 0).contains(error(INVALID_REQUEST));
            s.fetch("a", 0, "group_id", null).containsPattern(ANY_ERROR);
            s.fetch("a", 0, "group_id", "", "max_wait_ms", 300);
            s.fetch("a", 0, "topics", s.topics(7)).contains(error(UNKNOWN_TOPIC_OR_PARTITION));
            s.fetch("b", 0, "broker", 2).contains(error(NOT_LEADER_OR_FOLLOWER));
            s.acknowledgeWith("b", 1, "broker", 2, "topics", s.topics(0, batch(0, 1, ACCEPT)))
                    .containsPattern(ANY_ERROR);
            s.fetch("c", 0).contains(acquired(0, 1, 1));
        });
    }

    private void deliveries() {
        cases.put("only released records come again", s -> {
            s.fill(4, 4);
            s.fetch("a", 0).contains(acquired(0, 7, 1));
            s.acknowledge("a", 1, batch(0, 3, ACCEPT, RELEASE, REJECT, GAP), batch(4, 7, RELEASE))
                    .doesNotContainPattern(ANY_ERROR);
            s.fetch("b", 0).contains(acquired(1, 1, 2), acquired(4, 7, 2));
            s.produce(1);
            s.fetch("b", 1, "topics", s.topics(0, batch(1, 1, ACCEPT), batch(4, 7, ACCEPT)))
                    .contains(acquired(8, 8, 1));
        });
        cases.put("the modes round the number of records differently", s -> {
            s.fill(10, 10, 10, 10);
            s.fetch("a", 0, "max_records", 5).contains(acquired(0, 9, 1));
            s.fetch("a", 1, "max_records", 5, "share_acquire_mode", 1).contains(acquired(10, 14, 1));
            s.fetch("a", 2, "batch_size", 10).contains(acquired(30, 39, 1));
        });
        cases.put("a member that leaves keeps its locks", s -> {
            s.fill(3);
            s.heartbeat("m", 0);
            s.fetch("m", 0);
            s.heartbeat("m", -1);
            s.fetchNothing("b", 0);
        });
    }

    private void limits() {
        cases.put("poison records come in smaller and smaller parts", s -> {
            s.fill(4);
            for (int count = 1; count <= 3; count++) {
                s.fetch("a", 0).contains(acquired(0, 3, count));
                s.acknowledge("a", 1, batch(0, 3, RELEASE));
            }
            s.fetch("a", 0).contains("delivery_count=4").doesNotContain("last_offset=3");
            s.acknowledge("a", 1, batch(0, 0, RELEASE));
            s.fetch("a", 0).contains(acquired(0, 0, 5));
            s.acknowledge("a", 1, batch(0, 0, RELEASE));
            s.fetch("a", 0).doesNotContain("first_offset=0");
        });
        cases.put("accepted records behind an open one count for the limit of locks", s -> {
            s.configure("share.partition.max.record.locks", "100");
            s.fill(40, 40, 40, 40);
            s.fetch("a", 0).contains(acquired(0, 119, 1));
            s.acknowledge("a", 1, batch(1, 119, ACCEPT));
            s.fetchNothing("b", 0);
            s.acknowledge("a", 2, batch(0, 0, ACCEPT));
            s.fetch("b", 1).contains(acquired(120, 159, 1));
        });
        cases.put("the limit of locks stops the next fetch", s -> {
            s.configure("share.partition.max.record.locks", "100");
            s.fill(40, 40, 40, 40);
            s.fetch("a", 0).contains(acquired(0, 119, 1));
            s.fetchNothing("b", 0);
            s.acknowledge("a", 1, batch(0, 39, ACCEPT));
            s.fetch("b", 1).contains(acquired(120, 159, 1));
        });
    }

    private void badAcknowledgements() {
        refuses("out of order", INVALID_REQUEST, batch(3, 5, ACCEPT), batch(0, 2, ACCEPT));
        refuses("that overlap", INVALID_REQUEST, batch(0, 3, ACCEPT), batch(2, 5, ACCEPT));
        refuses("that end before they begin", INVALID_REQUEST, batch(3, 2, ACCEPT));
        refuses("of an unknown type", INVALID_REQUEST, batch(0, 5, 9));
        refuses("without a type", INVALID_REQUEST, batch(0, 5));
        refuses("with too few types", INVALID_REQUEST, batch(0, 5, ACCEPT, ACCEPT));
        refuses("after the acquired records", INVALID_REQUEST, batch(0, 5, ACCEPT), batch(8, 9, ACCEPT));
        refuses("that renew without saying so", INVALID_REQUEST, batch(0, 5, RENEW));
        cases.put("acknowledgements for records of another member are refused", s -> {
            s.fill(3, 3);
            s.fetch("a", 0, "max_records", 3);
            s.fetch("b", 0).contains(acquired(3, 5, 1));
            s.acknowledge("b", 1, batch(0, 2, ACCEPT)).contains(error(INVALID_RECORD_STATE));
            s.acknowledge("a", 1, batch(0, 5, ACCEPT)).contains(error(INVALID_RECORD_STATE));
            s.acknowledge("a", 2, batch(0, 2, RELEASE));
            s.acknowledge("b", 2, batch(3, 5, RELEASE));
            s.fetch("c", 0).contains(acquired(0, 2, 2), acquired(3, 5, 2));
        });
        cases.put("a second acknowledgement is ignored only before the start offset", s -> {
            s.fill(6);
            s.fetch("a", 0);
            s.acknowledge("a", 1, batch(0, 1, ACCEPT), batch(4, 5, ACCEPT));
            s.acknowledge("a", 2, batch(0, 1, ACCEPT)).doesNotContainPattern(ANY_ERROR);
            s.acknowledge("a", 3, batch(4, 5, RELEASE)).contains(error(INVALID_RECORD_STATE));
            s.acknowledge("a", 4, batch(2, 3, RELEASE));
            s.fetch("b", 0).contains(acquired(2, 3, 2));
        });
    }

    private void refuses(String mistake, Errors error, Object... batches) {
        cases.put("acknowledgements " + mistake + " are refused", s -> {
            s.fill(6);
            s.fetch("a", 0);
            s.acknowledge("a", 1, batches).contains(error(error));
            s.acknowledge("a", 2, batch(0, 5, RELEASE)).doesNotContainPattern(ANY_ERROR);
            s.fetch("b", 0).contains(acquired(0, 5, 2));
        });
    }

    private void locks() {
        cases.put("acknowledgements after the end of the lock are refused", s -> {
            s.configure("share.record.lock.duration.ms", "2000");
            s.fill(3);
            s.fetch("a", 0).contains(acquired(0, 2, 1));
            s.fetch("b", 0).contains(acquired(0, 2, 2));
            s.acknowledge("a", 1, batch(0, 2, ACCEPT)).contains(error(INVALID_RECORD_STATE));
            s.fetch("a", 2).contains(acquired(0, 2, 3));
        });
        cases.put("a lock can be renewed if the group allows it", s -> {
            s.fill(3);
            s.fetch("a", 0);
            Object renewal = s.topics(0, batch(0, 2, RENEW));
            s.acknowledgeWith("a", 1, "is_renew_ack", true, "topics", renewal).doesNotContainPattern(ANY_ERROR);
            s.fetch(
                            "a",
                            2,
                            "is_renew_ack",
                            true,
                            "topics",
                            renewal,
                            "max_wait_ms",
                            0,
                            "min_bytes",
                            0,
                            "max_bytes",
                            0,
                            "max_records",
                            0)
                    .doesNotContainPattern(ANY_ERROR);
            s.configure("share.renew.acknowledge.enable", "false");
            s.acknowledgeWith("a", 3, "is_renew_ack", true, "topics", renewal).contains(error(INVALID_RECORD_STATE));
            s.fetch("a", 4, "is_renew_ack", true, "topics", renewal).contains(error(INVALID_REQUEST));
        });
    }
}
