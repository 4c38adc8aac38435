package io.embeddedcluster.parity.fuzz;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** The requests of group members and administrators to a group coordinator. */
final class GroupApis {

    private static final int LONG_TIMEOUT_MILLIS = 600_000;
    private static final Draw MEMBER = Draw.mostly(Callers.idBy("group_id"), Draw.oneOf("", "nobody", "m"));
    private static final Draw EPOCH = Callers.epochBy("group_id");
    private static final Draw INSTANCE = Draw.mostly((Object) null, "static", "other");

    /** No client names a topic without any of its partitions. */
    static final Draw SOME = Draw.mostly(1, 2, 3);

    static final Draw PARTITION = Draw.mostly(0, 1, 7, -1);

    /** The groups of a story. */
    static final List<String> GROUPS = List.of("readers", "workers", "both");

    /** Requests that may change which offsets a group keeps, or whether the group exists. */
    static final Set<ApiKeys> CHANGING = Set.of(
            ApiKeys.JOIN_GROUP,
            ApiKeys.SYNC_GROUP,
            ApiKeys.LEAVE_GROUP,
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            ApiKeys.STREAMS_GROUP_HEARTBEAT,
            ApiKeys.OFFSET_COMMIT,
            ApiKeys.OFFSET_DELETE,
            ApiKeys.TXN_OFFSET_COMMIT,
            ApiKeys.END_TXN,
            ApiKeys.INIT_PRODUCER_ID);

    private GroupApis() {}

    static List<FuzzedApi> all() {
        return List.of(
                new JoinGroup(),
                new JoinGroup(),
                new FuzzedApi(ApiKeys.SYNC_GROUP)
                        .field("group_id", GroupApis::group)
                        .field("generation_id", EPOCH)
                        .field("member_id", MEMBER)
                        .field("group_instance_id", INSTANCE)
                        .field("protocol_type", Draw.mostly("consumer", null, "connect"))
                        .field("protocol_name", Draw.mostly("range", null, "other"))
                        .field("assignments.member_id", MEMBER)
                        .field(
                                "assignments.assignment",
                                Draw.mostly(GroupApis::assignment, Draw.oneOf(bytes(), bytes(1, 2, 3)))),
                new FuzzedApi(ApiKeys.HEARTBEAT)
                        .field("group_id", GroupApis::group)
                        .field("generation_id", EPOCH)
                        .field("member_id", MEMBER)
                        .field("group_instance_id", INSTANCE),
                new FuzzedApi(ApiKeys.LEAVE_GROUP)
                        .field("group_id", GroupApis::group)
                        .field("member_id", MEMBER)
                        .field("members.member_id", MEMBER)
                        .field("members.group_instance_id", INSTANCE)
                        .field("members.reason", Draw.oneOf(null, "because"))
                        .chosenByServer("member_id"),
                new ConsumerHeartbeat(),
                new ConsumerHeartbeat(),
                describe(ApiKeys.DESCRIBE_GROUPS, "groups"),
                describe(ApiKeys.CONSUMER_GROUP_DESCRIBE, "group_ids"),
                new ListGroups(),
                new FuzzedApi(ApiKeys.DELETE_GROUPS)
                        .field("groups_names.each", GroupApis::group)
                        .unordered("results"),
                new FuzzedApi(ApiKeys.FIND_COORDINATOR)
                        .field("key", GroupApis::group)
                        .field("key_type", Draw.mostly(0, 1, 3, -1))
                        .field("coordinator_keys.each", GroupApis::group),
                offsetCommit(),
                offsetFetch(),
                new FuzzedApi(ApiKeys.OFFSET_DELETE)
                        .field("group_id", GroupApis::group)
                        .field("topics.name", World::drawTopic)
                        .field("topics.partitions", SOME)
                        .field("topics.partitions.partition_index", PARTITION)
                        .unordered("topics", "partitions"));
    }

    static FuzzedApi offsetCommit() {
        return new FuzzedApi(ApiKeys.OFFSET_COMMIT)
                .field("group_id", GroupApis::group)
                .field("generation_id_or_member_epoch", Draw.mostly(EPOCH, Draw.oneOf(-1)))
                .field("member_id", MEMBER)
                .field("group_instance_id", INSTANCE)
                .field("retention_time_ms", Draw.mostly(ExpiringOffsets.EXPIRED_AT_ONCE, -1L, (long)
                        LONG_TIMEOUT_MILLIS))
                .field("topics.name", World::drawTopic)
                .field("topics.topic_id", World::drawTopicId)
                .field("topics.partitions", SOME)
                .field("topics.partitions.partition_index", PARTITION)
                .field("topics.partitions.committed_offset", Draw.oneOf(0L, 7L, -1L, Long.MAX_VALUE))
                .field("topics.partitions.committed_leader_epoch", Draw.oneOf(-1, 0, 3))
                .field("topics.partitions.committed_metadata", Draw.oneOf("m", null, ""))
                .unordered("topics", "partitions");
    }

    static FuzzedApi offsetFetch() {
        return new FuzzedApi(ApiKeys.OFFSET_FETCH)
                .field("group_id", GroupApis::group)
                .field("groups.group_id", GroupApis::group)
                .field("groups.member_id", Draw.mostly((Object) null, "", "nobody"))
                .field("groups.member_epoch", Draw.oneOf(-1))
                .field("topics", Draw.oneOf(1, 2, 0, null))
                .field("topics.name", World::drawTopic)
                .field("topics.partition_indexes.each", PARTITION)
                .field("groups.topics", Draw.oneOf(1, 2, 0, null))
                .field("groups.topics.name", World::drawTopic)
                .field("groups.topics.topic_id", World::drawTopicId)
                .field("groups.topics.partition_indexes.each", PARTITION)
                .unordered("topics", "partitions", "groups");
    }

    private static FuzzedApi describe(ApiKeys key, String groups) {
        return new FuzzedApi(key)
                .field(groups + ".each", GroupApis::group)
                .chosenByServer("member_id")
                .unordered("groups");
    }

    private static Object assignment(Scene scene) {
        return ConsumerProtocol.serializeAssignment(
                new Assignment(List.of(new TopicPartition(scene.world().name("home"), 0))));
    }

    static Object group(Scene scene) {
        Dice dice = scene.dice();
        return dice.isOneIn(15)
                ? dice.oneOf(List.of("", scene.world().name("none")))
                : scene.world().name(dice.oneOf(GROUPS));
    }

    private static ByteBuffer bytes(int... values) {
        ByteBuffer bytes = ByteBuffer.allocate(values.length);
        for (int value : values) {
            bytes.put((byte) value);
        }
        return bytes.flip();
    }

    /** Joins by the classic protocol. The group has a maximum size of one, so a second member is refused and no member waits. */
    private static final class JoinGroup extends FuzzedApi {

        JoinGroup() {
            super(ApiKeys.JOIN_GROUP);
            field("group_id", GroupApis::group);
            field("session_timeout_ms", Draw.mostly(LONG_TIMEOUT_MILLIS, 0, Integer.MAX_VALUE));
            field("rebalance_timeout_ms", Draw.oneOf(LONG_TIMEOUT_MILLIS));
            // If two clients have an id but have not yet joined, each would wait for the other.
            field("member_id", Callers.idBy("group_id", ApiKeys.JOIN_GROUP));
            // A client that got its id without a static instance id must also join without one.
            field(
                    "group_instance_id",
                    scene -> "".equals(scene.request().get("member_id")) ? INSTANCE.draw(scene) : null);
            field("protocol_type", Draw.mostly("consumer", "connect", ""));
            field("protocols.name", Draw.mostly("range", "other"));
            field(
                    "protocols.metadata",
                    scene -> ConsumerProtocol.serializeSubscription(
                            new Subscription(List.of(scene.world().name("home")))));
            field("reason", Draw.oneOf(null, "because"));
            chosenByServer("member_id", "leader");
        }

        @Override
        void learn(Scene scene, Map<String, Object> answer) {
            int error = intOf(answer, "error_code");
            if (error == Errors.NONE.code() || error == Errors.MEMBER_ID_REQUIRED.code()) {
                scene.world()
                        .members()
                        .told(
                                scene.request().get("group_id"),
                                answer.get("member_id"),
                                answer.get("generation_id"),
                                key());
            }
        }
    }

    /** Joins, stays in and leaves a group by the consumer protocol. */
    private static final class ConsumerHeartbeat extends FuzzedApi {

        private static final int NOT_SAID = -1;

        ConsumerHeartbeat() {
            super(ApiKeys.CONSUMER_GROUP_HEARTBEAT);
            field("group_id", GroupApis::group);
            field(
                    "member_id",
                    Draw.mostly(Callers.idBy("group_id", ApiKeys.CONSUMER_GROUP_HEARTBEAT), Draw.oneOf("", "nobody")));
            field("member_epoch", Draw.mostly(EPOCH, Draw.oneOf(0, 0, -1, -2, -3)));
            field("instance_id", Draw.mostly((Object) null, "modern", ""));
            field("rack_id", Draw.mostly((Object) null, "rack", ""));
            field("rebalance_timeout_ms", whenJoining(LONG_TIMEOUT_MILLIS, NOT_SAID));
            field("subscribed_topic_names", whenJoining(1, null));
            field("subscribed_topic_names.each", World::drawTopic);
            field("subscribed_topic_regex", Draw.mostly((Object) null, "(")); // a valid pattern would be resolved later
            field("server_assignor", Draw.mostly((Object) null, "range", "uniform", "other"));
            field("topic_partitions", whenJoining(0, null));
            field("topic_partitions.topic_id", World::drawTopicId);
            field("topic_partitions.partitions.each", PARTITION);
            chosenByServer("member_id");
        }

        private static Draw whenJoining(Object joining, Object later) {
            return scene -> {
                boolean joins = Integer.valueOf(0).equals(scene.request().get("member_epoch"));
                return joins != scene.dice().isOneIn(8) ? joining : later;
            };
        }

        @Override
        void learn(Scene scene, Map<String, Object> answer) {
            if (intOf(answer, "error_code") == Errors.NONE.code()) {
                int epoch = Math.max(0, intOf(answer, "member_epoch"));
                scene.world().members().told(scene.request().get("group_id"), answer.get("member_id"), epoch, key());
            }
        }
    }

    /** Lists groups. Groups of other stories are left out. */
    private static final class ListGroups extends FuzzedApi {

        ListGroups() {
            super(ApiKeys.LIST_GROUPS);
            field("states_filter.each", Draw.oneOf("Stable", "stable", "Empty", "Dead", "Lost", ""));
            field("types_filter.each", Draw.oneOf("classic", "Classic", "consumer", "share", "streams", "other"));
            unordered("groups");
        }

        @Override
        void normalise(Map<String, Object> answer, World world) {
            each(answer, "groups").removeIf(group -> !world.isOfThisStory(group.get("group_id")));
        }
    }
}
