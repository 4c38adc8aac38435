package io.embeddedcluster.parity.fuzz;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The requests about streams groups. A group has one member, because the servers choose differently between equal members. No internal
 * topic can be created, because each server would finish this at another moment. {@code StreamsStory} has these cases.
 */
final class StreamsApis {
    private static final int LONG_TIMEOUT_MILLIS = 600_000;
    private static final int TOO_MANY_REPLICAS = 9;
    private static final String PART = "topology.subtopologies.";

    private StreamsApis() {}

    /** {@return the generators for streams groups, and those for other groups, which use the same group ids} */
    static List<FuzzedApi> all() {
        List<FuzzedApi> all = new ArrayList<>(GroupApis.all());
        for (int weight = 0; weight < 3; weight++) {
            all.addAll(Collections.nCopies(4, new Heartbeat()));
            all.add(new FuzzedApi(ApiKeys.STREAMS_GROUP_DESCRIBE)
                    .field("group_ids.each", GroupApis::group)
                    .unordered("groups"));
        }
        all.forEach(FuzzedApi::askCoordinator);
        return all;
    }

    /** A heartbeat has so many fields that each must be wrong only rarely. */
    private static Draw nearlyAlways(Draw usual, Object... others) {
        return scene -> (scene.dice().isOneIn(40) ? Draw.oneOf(others) : usual).draw(scene);
    }

    private static Draw nearlyAlwaysThe(Object usual, Object other) {
        return nearlyAlways(scene -> usual, other);
    }

    private static Draw topic(String usual, String... others) {
        Draw suffix = Draw.mostly(usual, (Object[]) others);
        return nearlyAlways(scene -> scene.world().name((String) suffix.draw(scene)), "a b", "__consumer_offsets");
    }

    private static boolean joins(Scene scene) {
        return Integer.valueOf(0).equals(scene.request().get("member_epoch"));
    }

    /** Joins, stays in and leaves a streams group. */
    private static final class Heartbeat extends FuzzedApi {
        Heartbeat() {
            super(ApiKeys.STREAMS_GROUP_HEARTBEAT);
            field("group_id", GroupApis::group);
            field("member_id", nearlyAlways(Draw.mostly("m", "n"), "", " "));
            field("member_epoch", Draw.mostly(Callers.epochBy("group_id"), Draw.oneOf(0, 0, 0, -1, -1, -2, -2, -3)));
            field("endpoint_information_epoch", Draw.oneOf(0, 1, 2));
            field("instance_id", nearlyAlways(Draw.mostly((Object) null, "static"), "", "other"));
            field("rack_id", nearlyAlways(Draw.mostly((Object) null, "rack"), "", "other"));
            field(
                    "rebalance_timeout_ms",
                    nearlyAlways(scene -> joins(scene) ? LONG_TIMEOUT_MILLIS : -1, -1, LONG_TIMEOUT_MILLIS + 1));
            topology();
            tasks();
            field("process_id", Draw.mostly((Object) null, "p", "q"));
            field("user_endpoint", Draw.mostly((Object) null, true));
            field("user_endpoint.host", Draw.oneOf("here", "there"));
            field("user_endpoint.port", Draw.oneOf(80));
            field("client_tags", Draw.mostly((Object) null, 0, 1));
            field("client_tags.key", Draw.oneOf("zone"));
            field("client_tags.value", Draw.oneOf("east", "west"));
            field("shutdown_application", nearlyAlwaysThe(false, true));
            unordered("active_partitions");
        }

        private void topology() {
            field("topology", nearlyAlways(scene -> joins(scene) ? true : null, true, null));
            field("topology.epoch", Draw.mostly(1, 0, 2));
            field("topology.subtopologies", Draw.mostly(1, 2, 2, 0));
            field(PART + "subtopology_id", Draw.mostly("0", "1"));
            field(PART + "source_topics", Draw.mostly(1, 2, 2, 0));
            field(PART + "source_topics.each", topic("home", "strict", "doomed", "none"));
            field(PART + "source_topic_regex", nearlyAlwaysThe(0, 1));
            field(PART + "source_topic_regex.each", Draw.oneOf("h.*"));
            field(PART + "repartition_sink_topics", Draw.mostly(0, 1));
            field(PART + "repartition_sink_topics.each", topic("both", "none"));
            for (String internal : List.of(PART + "state_changelog_topics", PART + "repartition_source_topics")) {
                field(internal, Draw.mostly(0, 1));
                field(internal + ".name", topic("both", "none"));
                field(
                        internal + ".partitions",
                        internal.contains("changelog") ? nearlyAlwaysThe(0, 2) : Draw.oneOf(0, 2, 2, 3));
                field(internal + ".replication_factor", Draw.oneOf(TOO_MANY_REPLICAS));
                field(internal + ".topic_configs.key", Draw.oneOf("cleanup.policy"));
                field(internal + ".topic_configs.value", Draw.oneOf("compact"));
            }
            field(PART + "copartition_groups", Draw.mostly(0, 1));
            field(PART + "copartition_groups.source_topics.each", Draw.mostly(0, 1));
            field(PART + "copartition_groups.source_topic_regex", Draw.oneOf(0));
            field(PART + "copartition_groups.repartition_source_topics", Draw.mostly(0, 1));
            field(PART + "copartition_groups.repartition_source_topics.each", Draw.oneOf(0));
        }

        private void tasks() {
            Draw likeActive = scene -> scene.request().get("active_tasks") == null ? null : 0;
            field(
                    "active_tasks",
                    nearlyAlways(
                            scene -> joins(scene)
                                    ? (Object) 0
                                    : Draw.oneOf(null, 0, 1).draw(scene),
                            1,
                            null));
            field("standby_tasks", nearlyAlways(likeActive, 1, null));
            field("warmup_tasks", nearlyAlways(likeActive, 1, null));
            for (String tasks : List.of("active_tasks", "standby_tasks", "warmup_tasks")) {
                field(tasks + ".subtopology_id", Draw.mostly("0", "1"));
                field(tasks + ".partitions.each", GroupApis.PARTITION);
            }
            for (String offsets : List.of("task_offsets", "task_end_offsets")) {
                field(offsets, Draw.mostly((Object) null, 0, 1));
                field(offsets + ".subtopology_id", Draw.mostly("0", "1"));
                field(offsets + ".partition", GroupApis.PARTITION);
                field(offsets + ".offset", Draw.oneOf(0L, 7L, -1L));
            }
        }

        @Override
        void learn(Scene scene, Map<String, Object> answer) {
            if (intOf(answer, "error_code") == Errors.NONE.code()) {
                scene.world()
                        .members()
                        .told(
                                scene.request().get("group_id"),
                                answer.get("member_id"),
                                Math.max(0, intOf(answer, "member_epoch")),
                                key());
            }
        }

        /** A real broker learns only later why it could not create a topic. */
        @Override
        void normalise(Map<String, Object> answer, World world) {
            each(answer, "status")
                    .forEach(status -> status.put(
                            "status_detail",
                            String.valueOf(status.get("status_detail")).replaceAll("; Creation failed.*", "")));
        }
    }
}
