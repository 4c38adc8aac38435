package io.embeddedcluster.internal.kafka.znode;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.EligibleLeaders;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.Reassignment;
import io.embeddedcluster.internal.kafka.metadata.TopicDeletions;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes and reads the content of Kafka's znodes.
 *
 * <p>Fields and versions are those of Apache Kafka 3.9 in ZooKeeper mode, which ignores unknown fields. This product adds some fields. A
 * broker's registration has {@code intact_since}, and {@code shutting_down} during a controlled shutdown. A partition's state can have
 * {@code eligible_leader_replicas} with {@code elr_min_insync_replicas}, {@code last_known_elr} and {@code intact_since}.
 */
public final class ZnodeJson {

    private static final String PLAINTEXT = "PLAINTEXT";
    private static final String ADDING = "adding_replicas";
    private static final String REMOVING = "removing_replicas";
    private static final String INTACT_SINCE = "intact_since";
    // Reference kafka#metadata: The znode with the state of a partition has extra fields for the eligible leader
    // replicas (KIP-966). Kafka 3.9 ignores these fields.
    private static final String ELR = "eligible_leader_replicas";
    private static final String ELR_BELOW = "elr_min_insync_replicas";
    private static final String LAST_KNOWN_ELR = "last_known_elr";

    private ZnodeJson() {}

    /** Writes {@code /brokers/ids/N}, version 5. */
    public static String broker(BrokerRegistration broker, long wallMillis) {
        JsonObject json = new JsonObject();
        json.add("features", new JsonObject());
        JsonObject listeners = new JsonObject();
        JsonArray endpoints = new JsonArray();
        for (String listener : broker.ports().keySet()) {
            listeners.addProperty(listener, listener);
            endpoints.add(listener + "://" + broker.host() + ":" + broker.portOf(listener));
        }
        json.add("listener_security_protocol_map", listeners);
        json.add("endpoints", endpoints);
        json.addProperty("jmx_port", -1);
        // These fields are for programs that know only plaintext.
        json.addProperty("port", broker.ports().getOrDefault(PLAINTEXT, -1));
        json.addProperty("host", broker.ports().containsKey(PLAINTEXT) ? broker.host() : null);
        json.addProperty("version", 5);
        json.addProperty("timestamp", Long.toString(wallMillis));
        if (broker.rack() != null) {
            json.addProperty("rack", broker.rack());
        }
        if (broker.isShuttingDown()) {
            json.addProperty("shutting_down", true);
        }
        if (broker.intactSince() != BrokerRegistration.UNKNOWN) {
            json.addProperty(INTACT_SINCE, broker.intactSince());
        }
        return json.toString();
    }

    /** Reads {@code /brokers/ids/N}, version 2 or later. The host is that of the first listener. */
    public static BrokerRegistration broker(int nodeId, StoredZnode znode) {
        return parse("registration of broker " + nodeId, znode.text(), json -> {
            JsonElement rack = json.get("rack");
            JsonElement leaving = json.get("shutting_down");
            JsonElement intactSince = json.get(INTACT_SINCE);
            JsonArray endpoints = json.getAsJsonArray("endpoints");
            String first = endpoints.get(0).getAsString();
            return new BrokerRegistration(
                    nodeId,
                    first.substring(first.indexOf("://") + "://".length(), first.lastIndexOf(':')),
                    ports(endpoints),
                    rack == null || rack.isJsonNull() ? null : rack.getAsString(),
                    leaving != null && leaving.getAsBoolean(),
                    znode.createdZxid(),
                    // A later zxid comes from another ensemble, which this broker's disk has outlived.
                    intactSince == null ? znode.createdZxid() : Math.min(intactSince.getAsLong(), znode.createdZxid()));
        });
    }

    /** Reads endpoints such as {@code SSL://localhost:9093}. */
    private static Map<String, Integer> ports(JsonArray endpoints) {
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (JsonElement element : endpoints) {
            String endpoint = element.getAsString();
            ports.put(
                    endpoint.substring(0, endpoint.indexOf("://")),
                    Integer.valueOf(endpoint.substring(endpoint.lastIndexOf(':') + 1)));
        }
        return ports;
    }

    /** Writes {@code /controller}, version 2. */
    public static String controller(int nodeId, long wallMillis) {
        JsonObject json = new JsonObject();
        json.addProperty("version", 2);
        json.addProperty("brokerid", nodeId);
        json.addProperty("timestamp", Long.toString(wallMillis));
        json.addProperty("kraftControllerEpoch", -1);
        return json.toString();
    }

    /** Reads the controller's node id from {@code /controller}. */
    public static int controller(StoredZnode znode) {
        return parse("controller", znode.text(), json -> json.get("brokerid").getAsInt());
    }

    /** Reads {@code /controller_epoch}, which is a decimal number without JSON. */
    public static int controllerEpoch(StoredZnode znode) {
        try {
            return Integer.parseInt(znode.text().strip());
        } catch (NumberFormatException e) {
            throw new ZnodeFormatException("controller epoch", znode.text(), e);
        }
    }

    /** Writes {@code /brokers/topics/T}, version 3. */
    public static String topic(Uuid topicId, SortedMap<Integer, List<Integer>> replicas) {
        return topic(topicId, replicas, new TreeMap<>());
    }

    /**
     * As above, for a topic whose partitions are being reassigned.
     *
     * @param reassignments the reassignments that are in progress; the key is the partition's number
     */
    public static String topic(
            Uuid topicId, SortedMap<Integer, List<Integer>> replicas, SortedMap<Integer, Reassignment> reassignments) {
        JsonObject removing = new JsonObject();
        JsonObject adding = new JsonObject();
        reassignments.forEach((partition, reassignment) -> {
            putUnlessEmpty(removing, partition, reassignment.removing());
            putUnlessEmpty(adding, partition, reassignment.adding());
        });
        JsonObject json = new JsonObject();
        json.add(REMOVING, removing);
        JsonObject partitions = new JsonObject();
        replicas.forEach((partition, nodeIds) -> partitions.add(Integer.toString(partition), array(nodeIds)));
        json.add("partitions", partitions);
        json.addProperty("topic_id", topicId.toString());
        json.add(ADDING, adding);
        json.addProperty("version", 3);
        return json.toString();
    }

    private static void putUnlessEmpty(JsonObject json, int partition, List<Integer> nodeIds) {
        if (!nodeIds.isEmpty()) {
            json.add(Integer.toString(partition), array(nodeIds));
        }
    }

    /** Reads {@code /brokers/topics/T}, any version. Versions before 3 have no topic id. */
    public static Assignment topic(String topic, StoredZnode znode) {
        return parse("topic " + topic, znode.text(), json -> {
            SortedMap<Integer, List<Integer>> adding = byPartition(json, ADDING);
            SortedMap<Integer, List<Integer>> removing = byPartition(json, REMOVING);
            SortedMap<Integer, Reassignment> reassignments = new TreeMap<>();
            Stream.of(adding, removing)
                    .flatMap(nodeIds -> nodeIds.keySet().stream())
                    .forEach(partition -> reassignments.put(
                            partition,
                            new Reassignment(
                                    adding.getOrDefault(partition, List.of()),
                                    removing.getOrDefault(partition, List.of()))));
            JsonElement id = json.get("topic_id");
            Uuid topicId = id == null || id.isJsonNull() ? Uuid.ZERO : Uuid.parse(id.getAsString());
            return new Assignment(topicId, byPartition(json, "partitions"), reassignments, znode.version());
        });
    }

    private static SortedMap<Integer, List<Integer>> byPartition(JsonObject json, String field) {
        SortedMap<Integer, List<Integer>> nodeIds = new TreeMap<>();
        JsonObject partitions = json.getAsJsonObject(field);
        if (partitions != null) {
            partitions
                    .entrySet()
                    .forEach(entry -> nodeIds.put(
                            Integer.parseInt(entry.getKey()),
                            integers(entry.getValue().getAsJsonArray())));
        }
        return nodeIds;
    }

    /** Returns the content of a topic's znode with this topic id, and otherwise unchanged. */
    public static String withTopicId(StoredZnode znode, Uuid topicId) {
        return parse("topic", znode.text(), json -> {
            json.addProperty("version", 3);
            json.addProperty("topic_id", topicId.toString());
            return json.toString();
        });
    }

    /** Writes {@code /brokers/topics/T/partitions/P/state}, version 1. */
    public static String state(PartitionImage partition, int controllerEpoch) {
        JsonObject json = new JsonObject();
        json.addProperty("controller_epoch", controllerEpoch);
        json.addProperty("leader", partition.leader());
        json.addProperty("version", 1);
        json.addProperty("leader_epoch", partition.leaderEpoch());
        json.add("isr", array(partition.isr()));
        EligibleLeaders eligible = partition.eligible();
        if (!eligible.elr().isEmpty()) {
            json.add(ELR, array(eligible.elr()));
            json.addProperty(ELR_BELOW, eligible.elrBelow());
        }
        if (eligible.lastKnownLeader() != PartitionImage.NO_LEADER) {
            json.add(LAST_KNOWN_ELR, array(List.of(eligible.lastKnownLeader())));
        }
        if (!eligible.intactSince().isEmpty()) {
            JsonObject intactSince = new JsonObject();
            eligible.intactSince().forEach((nodeId, zxid) -> intactSince.addProperty(Integer.toString(nodeId), zxid));
            json.add(INTACT_SINCE, intactSince);
        }
        return json.toString();
    }

    /**
     * Reads {@code /brokers/topics/T/partitions/P/state}.
     *
     * @param assigned the partition with its replicas; the result has them too
     */
    public static PartitionImage state(PartitionImage assigned, StoredZnode znode) {
        return parse(
                "state of partition " + assigned.partition(),
                znode.text(),
                json -> new PartitionImage(
                        assigned.partition(),
                        assigned.replicas(),
                        assigned.reassignment(),
                        json.get("leader").getAsInt(),
                        json.get("leader_epoch").getAsInt(),
                        integers(json.getAsJsonArray("isr")),
                        eligible(json),
                        znode.version(),
                        json.get("controller_epoch").getAsInt(),
                        znode.modifiedZxid()));
    }

    private static EligibleLeaders eligible(JsonObject state) {
        SortedMap<Integer, Long> intactSince = new TreeMap<>();
        if (state.has(INTACT_SINCE)) {
            state.getAsJsonObject(INTACT_SINCE)
                    .entrySet()
                    .forEach(entry -> intactSince.put(
                            Integer.valueOf(entry.getKey()), entry.getValue().getAsLong()));
        }
        List<Integer> elr = state.has(ELR) ? integers(state.getAsJsonArray(ELR)) : List.of();
        int elrBelow = state.has(ELR_BELOW) ? state.get(ELR_BELOW).getAsInt() : 0;
        int lastKnownLeader = state.has(LAST_KNOWN_ELR)
                ? state.getAsJsonArray(LAST_KNOWN_ELR).get(0).getAsInt()
                : PartitionImage.NO_LEADER;
        return new EligibleLeaders(elr, elrBelow, lastKnownLeader, intactSince);
    }

    /** Writes {@code /config/<type>/<name>}, version 1. */
    public static String config(SortedMap<String, String> config) {
        JsonObject json = new JsonObject();
        json.addProperty("version", 1);
        JsonObject entries = new JsonObject();
        config.forEach(entries::addProperty);
        json.add("config", entries);
        return json.toString();
    }

    /** Reads {@code /config/<type>/<name>}. A znode without data has no configs. */
    public static SortedMap<String, String> config(String what, StoredZnode znode) {
        SortedMap<String, String> config = new TreeMap<>();
        if (znode.text().isEmpty()) {
            return config;
        }
        return parse("config of " + what, znode.text(), json -> {
            JsonObject entries = json.getAsJsonObject("config");
            if (entries != null) {
                entries.entrySet()
                        .forEach(entry ->
                                config.put(entry.getKey(), entry.getValue().getAsString()));
            }
            return config;
        });
    }

    /** Writes the last deleted topics into {@code /admin/delete_topics}. Kafka writes no data there. */
    public static String topicDeletions(List<Uuid> recent) {
        JsonArray ids = new JsonArray();
        recent.forEach(topicId -> ids.add(topicId.toString()));
        JsonObject json = new JsonObject();
        json.addProperty("version", 1);
        json.add("recently_deleted", ids);
        return json.toString();
    }

    /** Reads {@code /admin/delete_topics}. Unknown content deletes no topic. */
    static TopicDeletions topicDeletions(StoredZnode znode) {
        try {
            return parse("topic deletions", znode.text(), json -> {
                List<Uuid> recent = new ArrayList<>();
                json.getAsJsonArray("recently_deleted").forEach(id -> recent.add(Uuid.parse(id.getAsString())));
                return new TopicDeletions(znode.version(), recent);
            });
        } catch (ZnodeFormatException e) {
            return new TopicDeletions(znode.version(), List.of());
        }
    }

    /** Writes {@code /cluster/id}. As in Kafka, its version is a string. */
    public static String clusterId(String clusterId) {
        JsonObject json = new JsonObject();
        json.addProperty("version", "1");
        json.addProperty("id", clusterId);
        return json.toString();
    }

    /** Reads {@code /cluster/id}. */
    public static String clusterId(StoredZnode znode) {
        return parse("cluster id", znode.text(), json -> json.get("id").getAsString());
    }

    /** Writes {@code /latest_producer_id_block}, version 1. */
    public static String producerIdBlock(ProducerIdBlock block) {
        JsonObject json = new JsonObject();
        json.addProperty("version", 1);
        json.addProperty("broker", block.nodeId());
        json.addProperty("block_start", Long.toString(block.first()));
        json.addProperty("block_end", Long.toString(block.last()));
        return json.toString();
    }

    /** Reads {@code /latest_producer_id_block}. */
    public static ProducerIdBlock producerIdBlock(StoredZnode znode) {
        return parse(
                "producer id block",
                znode.text(),
                json -> new ProducerIdBlock(
                        json.get("broker").getAsInt(),
                        json.get("block_start").getAsLong(),
                        json.get("block_end").getAsLong()));
    }

    /** Writes {@code /feature}, version 2, without finalized features. Status 1 means that feature versioning is enabled. */
    static String feature() {
        JsonObject json = new JsonObject();
        json.add("features", new JsonObject());
        json.addProperty("version", 2);
        json.addProperty("status", 1);
        return json.toString();
    }

    private static JsonArray array(List<Integer> values) {
        JsonArray array = new JsonArray();
        values.forEach(array::add);
        return array;
    }

    private static List<Integer> integers(JsonArray array) {
        List<Integer> values = new ArrayList<>();
        array.forEach(element -> values.add(element.getAsInt()));
        return List.copyOf(values);
    }

    private static <T> T parse(String what, String text, Function<JsonObject, T> read) {
        try {
            return read.apply(JsonParser.parseString(text).getAsJsonObject());
        } catch (JsonParseException
                | IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException
                | ClassCastException
                | IndexOutOfBoundsException
                | NullPointerException e) {
            throw new ZnodeFormatException(what, text, e);
        }
    }

    /**
     * The content of a topic's znode.
     *
     * @param topicId {@link Uuid#ZERO} if it has none
     * @param replicas node ids; the key is the partition
     * @param reassignments the partitions that are being reassigned
     * @param zkVersion the version of the znode
     */
    public record Assignment(
            Uuid topicId,
            SortedMap<Integer, List<Integer>> replicas,
            SortedMap<Integer, Reassignment> reassignments,
            int zkVersion) {

        /** Returns the partitions without their states, up to the first missing number. */
        Map<Integer, PartitionImage> partitionsWithoutState() {
            Map<Integer, PartitionImage> partitions = new LinkedHashMap<>();
            for (int number = 0; replicas.containsKey(number); number++) {
                partitions.put(
                        number,
                        PartitionImage.withoutState(number, List.of())
                                .withReplicas(
                                        replicas.getOrDefault(number, List.of()),
                                        reassignments.getOrDefault(number, Reassignment.NONE)));
            }
            return partitions;
        }
    }
}
