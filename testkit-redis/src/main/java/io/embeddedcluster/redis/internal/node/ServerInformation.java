package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.Subscriptions;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.RandomId;
import io.embeddedcluster.redis.internal.replication.ReplicationFields;
import io.embeddedcluster.redis.internal.sentinel.Sentinel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The sections of {@code INFO}. They leave out the fields about the allocator and the processor of a real server.
 *
 * @param startMillis when the server started, in milliseconds since 1970
 */
record ServerInformation(Host host, Settings settings, RedisServer server, long startMillis) {

    // Reference redis#memory: `INFO` lacks the fields about the CPU, the allocator and internal buffers, and `CLIENT
    // LIST` shows 0 for such fields.
    Information sections() {
        String runId = server.sentinel.map(Sentinel::id).orElseGet(() -> RandomId.next(host.random("run")));
        Information information = new Information();
        information.add("Server", () -> process(runId));
        information.add("Clients", this::clients);
        if (server.sentinel.isPresent()) {
            information.add("Stats", this::statistics);
            information.add("Sentinel", server.sentinel.get()::fields);
            return information;
        }
        information.add("Memory", server.memory::fields);
        information.add("Persistence", this::persistence);
        information.add("Stats", this::statistics);
        information.add(
                "Replication", () -> ReplicationFields.of(server.copies().replication(), settings));
        information.add("Modules", Map::of);
        information.add("Commandstats", server.statistics::commandFields);
        information.add("Errorstats", server.statistics::errorFields);
        information.add(
                "Cluster",
                () -> Information.fields("cluster_enabled", server.cluster().isPresent() ? 1 : 0));
        information.add("Keyspace", () -> describe(server.databases));
        return information;
    }

    private Map<String, ?> process(String runId) {
        long uptimeSeconds = (host.clock().wallMillis() - startMillis) / 1000;
        Map<String, Object> fields = new LinkedHashMap<>(settings.release().versionFields());
        fields.putAll(Information.fields(
                "redis_git_sha1",
                "00000000",
                "redis_git_dirty",
                0,
                settings.release().modeField(),
                server.mode(),
                "os",
                "JVM",
                "arch_bits",
                64,
                "run_id",
                runId,
                "tcp_port",
                host.network().port(),
                "server_time_usec",
                host.clock().wallMillis() * 1_000,
                "uptime_in_seconds",
                uptimeSeconds,
                "uptime_in_days",
                uptimeSeconds / 86_400,
                "hz",
                settings.text("hz"),
                "configured_hz",
                settings.text("hz")));
        return fields;
    }

    private Map<String, ?> clients() {
        return Information.fields(
                "connected_clients",
                count(client -> !client.isReplica()),
                "maxclients",
                settings.text("maxclients"),
                "blocked_clients",
                count(server::isBlocked),
                "tracking_clients",
                count(client -> server.tracking.mode(client).isPresent()),
                "pubsub_clients",
                count(server.subscriptions::has),
                "total_blocking_keys",
                server.waiters.keyCount(any -> true),
                "total_blocking_keys_on_nokey",
                server.waiters.keyCount(call -> call.isWord(0, "xreadgroup")));
    }

    private long count(Predicate<ClientState> some) {
        return server.clients.all().stream().filter(some).count();
    }

    private Map<String, ?> persistence() {
        Map<String, Object> fields =
                Information.fields("loading", server.copies().isLoading() ? 1 : 0, "async_loading", 0);
        fields.putAll(server.copies().snapshots().fields());
        fields.putAll(server.copies().file().fields());
        return fields;
    }

    private Map<String, ?> statistics() {
        Map<String, Object> fields = server.statistics.counterFields();
        fields.putAll(server.tracking.fields());
        fields.put(
                "pubsub_channels",
                server.subscriptions.all(Subscriptions.Kind.CHANNEL).size());
        fields.put(
                "pubsub_patterns",
                server.subscriptions.all(Subscriptions.Kind.PATTERN).size());
        fields.put(
                "pubsubshard_channels",
                server.subscriptions.all(Subscriptions.Kind.SHARDED).size());
        return fields;
    }

    private static Map<String, ?> describe(List<Keyspace> databases) {
        Map<String, String> described = new LinkedHashMap<>();
        for (int i = 0; i < databases.size(); i++) {
            Keyspace database = databases.get(i);
            if (database.size() > 0) {
                described.put(
                        "db" + i,
                        "keys=" + database.size() + ",expires=" + database.expiringCount() + ",avg_ttl="
                                + database.averageLifeMillis());
            }
        }
        return described;
    }
}
