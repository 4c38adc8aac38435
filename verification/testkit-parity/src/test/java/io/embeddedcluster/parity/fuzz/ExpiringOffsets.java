package io.embeddedcluster.parity.fuzz;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.requests.JoinGroupRequest;

/** Requests that show which committed offsets the coordinator deletes at its next check, and which a group keeps. */
final class ExpiringOffsets {

    /** The retention of an offset that the coordinator deletes at its next check, unless the group keeps the offset. */
    static final long EXPIRED_AT_ONCE = 0;

    /** The first version of OffsetCommit. It says how long the offset is kept. */
    static final short COMMIT_WITH_RETENTION = 2;

    /** The first version of OffsetFetch that reads offsets of several groups. */
    static final short FETCH_OF_GROUPS = 8;

    private static final Callers.Caller NO_MEMBER =
            new Callers.Caller(JoinGroupRequest.UNKNOWN_MEMBER_ID, JoinGroupRequest.UNKNOWN_GENERATION_ID, null);

    private ExpiringOffsets() {}

    /** {@return a commit to a group without members and other offsets} */
    static Map<String, Object> commitAlone(World world) {
        return commit(world, world.name("expiring"), NO_MEMBER);
    }

    /** {@return commits to a group: by its member, which is refused if the member has left, and by an administrator} */
    static List<Map<String, Object>> commits(World world, Object group) {
        return List.of(commit(world, group, world.members().of(group)), commit(world, group, NO_MEMBER));
    }

    private static Map<String, Object> commit(World world, Object group, Callers.Caller caller) {
        Map<String, Object> partition = Map.of("partition_index", 0, "committed_offset", 3L, "committed_metadata", "");
        return Map.of(
                "group_id",
                group,
                "generation_id_or_member_epoch",
                caller.epoch(),
                "member_id",
                caller.id(),
                "retention_time_ms",
                EXPIRED_AT_ONCE,
                "topics",
                World.PLACED.keySet().stream()
                        .map(topic -> Map.of("name", world.name(topic), "partitions", List.of(partition)))
                        .toList());
    }

    /** {@return a request that reads what {@link #commitAlone} has committed} */
    static Map<String, Object> fetchAlone(World world) {
        return Map.of(
                "group_id",
                world.name("expiring"),
                "topics",
                List.of(Map.of("name", world.name("home"), "partition_indexes", List.of(0))));
    }

    /** {@return a request that reads all offsets of each group of the story} */
    static Map<String, Object> fetchAll(World world) {
        return Map.of(
                "require_stable",
                false,
                "groups",
                GroupApis.GROUPS.stream()
                        .map(group -> Map.of("group_id", world.name(group)))
                        .toList());
    }
}
