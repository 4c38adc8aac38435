package io.embeddedcluster.parity.fuzz;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Waits until all brokers know the latest changes. A broker learns of a change at another broker a moment later, and the answers are
 * compared only after that.
 */
final class Settling {

    /** The version of Metadata that returns topic ids, even in an answer about all topics. */
    static final int METADATA_WITH_IDS = 12;

    private static final long PATIENCE_NANOS = 30_000_000_000L;
    private static final Object NO_OFFSET = -1L;

    private final World world;
    private final FuzzedServer ours;
    private final FuzzedServer real;

    Settling(World world, FuzzedServer ours, FuzzedServer real) {
        this.world = world;
        this.ours = ours;
        this.real = real;
    }

    /** Waits until each broker knows the expected topics, with leaders and in-sync replicas. Stores the ids of the topics. */
    void awaitTopics() throws IOException {
        Map<String, Alias> ids = topicsOf(real);
        Map<String, Alias> ourIds = topicsOf(ours);
        if (!ids.equals(ourIds)) {
            throw new AssertionError(world + ": ids of topics: ours " + ourIds + ", real " + ids);
        }
        ids.forEach(world::created);
    }

    private Map<String, Alias> topicsOf(FuzzedServer server) throws IOException {
        Map<String, Alias> ids = Map.of();
        for (int broker = 1; broker <= 2; broker++) {
            long deadline = System.nanoTime() + PATIENCE_NANOS;
            Map<String, Object> metadata;
            do {
                metadata = server.ask(broker, new FuzzedMetadata(), METADATA_WITH_IDS, FuzzedMetadata.ofAll());
                ids = settledTopics(metadata);
                if (System.nanoTime() > deadline) {
                    throw new AssertionError(world + ": broker " + broker + " of " + nameOf(server) + " does not show "
                            + world.topics().keySet() + " as led and in sync, but " + metadata);
                }
            } while (!ids.keySet().equals(world.topics().keySet()));
        }
        return ids;
    }

    private Map<String, Alias> settledTopics(Map<String, Object> metadata) {
        Map<String, Alias> ids = new TreeMap<>();
        for (Map<String, Object> topic : FuzzedApi.each(metadata, "topics")) {
            Object name = topic.get("name");
            if (world.isOfThisStory(name)) {
                ids.put(isLedAndInSync(topic) ? (String) name : name + " (not yet)", (Alias) topic.get("topic_id"));
            }
        }
        return ids;
    }

    private static boolean isLedAndInSync(Map<String, Object> topic) {
        return FuzzedApi.each(topic, "partitions").stream()
                .allMatch(each -> FuzzedApi.intOf(each, "leader_id") > 0
                        && ((Collection<?>) each.get("isr_nodes")).size()
                                == ((Collection<?>) each.get("replica_nodes")).size());
    }

    /**
     * Waits until each broker serves its replicas, which happens a moment after it knows about them. Then waits until all records are
     * replicated and the followers know this from their next fetch.
     */
    void awaitReplicas() throws IOException {
        for (FuzzedServer server : List.of(ours, real)) {
            long deadline = System.nanoTime() + PATIENCE_NANOS;
            Map<String, Set<Object>> offsets = offsets(server);
            while (offsets.values().stream().anyMatch(each -> each.size() > 1 || each.contains(NO_OFFSET))) {
                if (System.nanoTime() > deadline) {
                    throw new AssertionError(world + ": log ends and high watermarks of " + nameOf(server)
                            + " are not the same: " + offsets);
                }
                offsets = offsets(server);
            }
        }
    }

    /** Waits until no transaction is ending. A coordinator answers the producer before it informs the partitions. */
    void awaitTransactions() throws IOException {
        List<Object> ids = List.copyOf(world.producers().keys());
        Map<String, Object> request = Map.of("transactional_ids", ids);
        for (FuzzedServer server : List.of(ours, real)) {
            long deadline = System.nanoTime() + PATIENCE_NANOS;
            Map<String, Object> transactions;
            do {
                transactions = server.ask(1, TransactionApis.describe(), 0, request);
                if (System.nanoTime() > deadline) {
                    throw new AssertionError(
                            world + ": transactions of " + nameOf(server) + " do not end: " + transactions);
                }
            } while (FuzzedApi.each(transactions, "transaction_states").stream()
                    .anyMatch(each ->
                            String.valueOf(each.get("transaction_state")).startsWith("Prepare")));
        }
    }

    /**
     * Waits until each coordinator has checked for expired offsets. To see this, commits an offset that expires at once, and waits
     * until the offset is gone.
     */
    void awaitExpiry() throws IOException {
        for (FuzzedServer server : List.of(ours, real)) {
            long deadline = System.nanoTime() + PATIENCE_NANOS;
            Map<String, Object> answer = server.ask(
                    1,
                    new FuzzedApi(ApiKeys.OFFSET_COMMIT),
                    ExpiringOffsets.COMMIT_WITH_RETENTION,
                    ExpiringOffsets.commitAlone(world));
            do {
                if (System.nanoTime() > deadline) {
                    throw new AssertionError(
                            world + ": an offset of " + nameOf(server) + " does not expire: " + answer);
                }
                answer = server.ask(1, new FuzzedApi(ApiKeys.OFFSET_FETCH), 1, ExpiringOffsets.fetchAlone(world));
            } while (!String.valueOf(answer).contains("committed_offset=-1"));
        }
    }

    /** A group coordinator answers a heartbeat or new offsets before it has noted the states of the share-partitions. Waits for this. */
    void awaitSharePartitions(Exchange exchange) throws IOException {
        boolean initializes =
                exchange.key() == ApiKeys.SHARE_GROUP_HEARTBEAT || exchange.key() == ApiKeys.ALTER_SHARE_GROUP_OFFSETS;
        if (initializes && exchange.differences().isEmpty() && FuzzedApi.intOf(exchange.real(), "error_code") == 0) {
            Set<String> expected = ShareApis.partitionsInitializedBy(exchange, world);
            awaitAnswer(
                    new FuzzedApi(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS),
                    ShareApis.allOffsets(exchange.request().get("group_id")),
                    answer -> ShareApis.partitions(FuzzedApi.each(
                                    FuzzedApi.each(answer, "groups").get(0), "topics"))
                            .containsAll(expected));
        }
    }

    /** Asks the first broker of each server until its answer is as expected. */
    void awaitAnswer(FuzzedApi api, Map<String, Object> request, Predicate<Map<String, Object>> isExpected)
            throws IOException {
        for (FuzzedServer server : List.of(ours, real)) {
            long deadline = System.nanoTime() + PATIENCE_NANOS;
            Map<String, Object> answer;
            do {
                answer = server.ask(1, api, api.key().latestVersion(false), request);
                if (System.nanoTime() > deadline) {
                    throw new AssertionError(
                            world + ": " + nameOf(server) + " still answer " + request + " with " + answer);
                }
            } while (!isExpected.test(answer));
        }
    }

    /** Returns the log end offsets and the high watermarks of all replicas of each partition. */
    private Map<String, Set<Object>> offsets(FuzzedServer server) throws IOException {
        Map<String, Set<Object>> offsets = new TreeMap<>();
        for (int broker = 1; broker <= 2; broker++) {
            Map<String, Object> read = server.ask(
                    broker, new FuzzedFetch(), FuzzedFetch.FROM_FOLLOWERS, FuzzedFetch.ofPlaced(broker, world));
            FuzzedApi.each(read, "responses")
                    .forEach(topic -> FuzzedApi.each(topic, "partitions")
                            .forEach(each -> offsets.computeIfAbsent(
                                            topic.get("topic") + "-" + each.get("partition_index"),
                                            _ -> new HashSet<>())
                                    .add(each.get("high_watermark"))));
            Map<String, Object> ends =
                    server.ask(broker, new FuzzedListOffsets(), 2, FuzzedListOffsets.ofPlaced(broker, world));
            FuzzedApi.each(ends, "topics")
                    .forEach(topic -> FuzzedApi.each(topic, "partitions")
                            .forEach(each -> offsets.computeIfAbsent(
                                            topic.get("name") + "-" + each.get("partition_index"), _ -> new HashSet<>())
                                    .add(each.get("offset"))));
        }
        return offsets;
    }

    private String nameOf(FuzzedServer server) {
        return server == ours ? "ours" : "the real brokers";
    }
}
