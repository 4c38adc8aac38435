package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.CommittedRecord;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.ShareGroupView;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.Json;
import io.embeddedcluster.internal.command.Quantities;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Commands that show the state of the cluster. The answer is the name of a node, or JSON. */
final class ViewCommands {

    /** The maximum length of an answer. Both this program and its reader need memory for the whole line. */
    private static final int MOST_CHARACTERS = 16 * 1024 * 1024;

    private final Cluster cluster;

    ViewCommands(Cluster cluster) {
        this.cluster = cluster;
    }

    void addTo(CommandTable commands) {
        // Reference programs#kafka: `leader <topic> <partition>` | the broker that leads the partition
        commands.ask("leader <topic> <partition>", 2, this::leader);
        // Reference programs#kafka: `controller` | the broker that is the controller
        commands.ask("controller", 0, words -> cluster.controller().name());
        // Reference programs#zookeeper: `quorum-leader` | the ZooKeeper server that leads the others
        commands.ask("quorum-leader", 0, words -> cluster.quorumLeader().name());
        // Reference programs#kafka: `coordinator <group>` | the broker that coordinates the group
        commands.ask(
                "coordinator <group>",
                1,
                words -> cluster.coordinatorOf(words.get(0)).name());
        // Reference programs#kafka: `topic <name>` | JSON: leaders, in-sync replicas, ends of logs
        commands.ask("topic <name>", 1, words -> Json.of(cluster.topic(words.get(0))));
        // Reference programs#kafka: `group <id>` | JSON: state, members, offsets, lag
        commands.ask("group <id>", 1, words -> Json.of(cluster.group(words.get(0))));
        // Reference programs#kafka: `share-group <id>` | JSON: members, start offsets, lag, and which member holds
        // which records
        commands.ask("share-group <id>", 1, words -> Json.of(parts(cluster.shareGroup(words.get(0)))));
        // Reference programs#kafka: `records <topic>` | JSON: the records that a `read_committed` consumer gets, read
        // from the log
        commands.ask("records <topic>", 1, words -> json(words.get(0), cluster.records(words.get(0))));
        // Reference programs#kafka: `all-records <topic>` | JSON: all records, including the records of aborted and
        // open transactions
        commands.ask("all-records <topic>", 1, words -> json(words.get(0), cluster.allRecords(words.get(0))));
    }

    private String leader(List<String> words) {
        int partition = Quantities.count("partition", words.get(1), 0);
        return cluster.leaderOf(words.get(0), partition).name();
    }

    private static String json(String topic, List<CommittedRecord> records) {
        StringBuilder json = new StringBuilder("[");
        for (CommittedRecord each : records) {
            json.append(json.length() > 1 ? "," : "").append(Json.of(parts(each)));
            if (json.length() > MOST_CHARACTERS) {
                throw new IllegalStateException("the " + records.size() + " records of topic " + topic
                        + " are too long for one line (expected: at most " + MOST_CHARACTERS
                        + " characters; use a consumer for more)");
            }
        }
        return json.append("]").toString();
    }

    private Map<String, Object> parts(ShareGroupView group) {
        Map<String, Object> parts = new LinkedHashMap<>();
        parts.put("id", group.id());
        parts.put("coordinator", group.coordinator());
        parts.put("epoch", group.epoch());
        parts.put("members", group.members());
        parts.put("partitions", group.partitions());
        if (cluster.supports(EngineCapability.SHARE_LOCKS)) {
            parts.put("locks", group.locks());
        }
        return parts;
    }

    private static Map<String, Object> parts(CommittedRecord each) {
        Map<String, Object> parts = new LinkedHashMap<>();
        parts.put("partition", each.partition());
        parts.put("offset", each.offset());
        parts.put("timestampMillis", each.timestampMillis());
        parts.put("key", each.key());
        parts.put("value", each.value());
        parts.put("headers", each.headers().stream().map(ViewCommands::parts).toList());
        parts.put("timestampType", each.timestampType());
        parts.put("leaderEpoch", each.leaderEpoch());
        return parts;
    }

    private static Map<String, Object> parts(CommittedRecord.Header header) {
        Map<String, Object> parts = new LinkedHashMap<>();
        parts.put("key", header.key());
        parts.put("value", header.value());
        return parts;
    }
}
