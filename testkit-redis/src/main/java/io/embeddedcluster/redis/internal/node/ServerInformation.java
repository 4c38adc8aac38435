package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.Clients;
import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.server.ServerCommands;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.replication.ReplicationFields;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** The sections of {@code INFO} that every server has. They leave out the fields that describe the process of a real server, such as its memory. */
final class ServerInformation {

    private final Host host;
    private final boolean isCluster;
    private final long startMillis;

    private ServerInformation(Host host, Settings settings, long startMillis) {
        this.host = host;
        this.isCluster = settings.isOn("cluster-enabled");
        this.startMillis = startMillis;
    }

    /** @param startMillis when the server started, in milliseconds since 1970 */
    static Information of(
            Host host,
            Settings settings,
            long startMillis,
            Clients clients,
            Predicate<ClientState> isBlocked,
            List<Keyspace> databases,
            DataCopies copies) {
        ServerInformation server = new ServerInformation(host, settings, startMillis);
        Information information = new Information();
        information.add("Server", server::describe);
        information.add(
                "Clients",
                () -> fields(
                        "connected_clients",
                        clients.count(),
                        "maxclients",
                        settings.text("maxclients"),
                        "blocked_clients",
                        clients.all().stream().filter(isBlocked).count()));
        information.add("Persistence", () -> persistence(copies));
        information.add("Replication", () -> ReplicationFields.of(copies.replication(), settings));
        information.add("Cluster", () -> fields("cluster_enabled", server.isCluster ? 1 : 0));
        information.add("Keyspace", () -> describe(databases));
        return information;
    }

    private static Map<String, ?> persistence(DataCopies copies) {
        Map<String, Object> fields = new LinkedHashMap<>(fields("loading", copies.isLoading() ? 1 : 0));
        fields.putAll(copies.file().fields());
        return fields;
    }

    private Map<String, ?> describe() {
        long uptimeSeconds = (host.clock().wallMillis() - startMillis) / 1000;
        return fields(
                "redis_version",
                ServerCommands.VERSION,
                "redis_mode",
                isCluster ? "cluster" : "standalone",
                "arch_bits",
                64,
                "tcp_port",
                host.network().port(),
                "uptime_in_seconds",
                uptimeSeconds,
                "uptime_in_days",
                uptimeSeconds / 86_400);
    }

    private static Map<String, ?> describe(List<Keyspace> databases) {
        Map<String, String> described = new LinkedHashMap<>();
        for (int i = 0; i < databases.size(); i++) {
            Keyspace database = databases.get(i);
            if (database.size() > 0) {
                long[] times = database.keys().stream()
                        .map(database::expiry)
                        .flatMapToLong(OptionalLong::stream)
                        .map(expiry -> expiry - database.nowMillis())
                        .toArray();
                long average = (long) Arrays.stream(times).average().orElse(0);
                described.put("db" + i, "keys=" + database.size() + ",expires=" + times.length + ",avg_ttl=" + average);
            }
        }
        return described;
    }

    /** {@return a section} Each name stands before its value. */
    private static Map<String, ?> fields(Object... namesAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return fields;
    }
}
