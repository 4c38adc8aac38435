package io.embeddedcluster.internal.kafka.handler.clients;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.ClientMetricsConfig;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.RequestContext;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The clients that may push metrics to this broker. */
final class TelemetryClients {

    /** The largest number of clients that the broker remembers, as in Kafka. */
    private static final int LIMIT = 16_384;

    // Reference kafka#times-without-a-config: a client asks again which metrics it should push (KIP-714), if the broker
    // wanted no metrics before | after 5 minutes | after 1 s
    /** How often a client asks if no subscription matches it. In Kafka it asks every five minutes. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);

    private final Host host;
    private final Supplier<SortedMap<String, SortedMap<String, String>>> subscriptions;
    private final RandomGenerator ids;
    private final Map<Uuid, TelemetryClient> clients = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Uuid, TelemetryClient> eldest) {
            return size() > LIMIT;
        }
    };

    /** @param subscriptions supplies the current configs of each subscription */
    TelemetryClients(Host host, Supplier<SortedMap<String, SortedMap<String, String>>> subscriptions) {
        this.host = host;
        this.subscriptions = subscriptions;
        this.ids = host.random("client-instance-ids");
    }

    long nowMillis() {
        return host.clock().millis();
    }

    /**
     * Returns the client that sends a request.
     *
     * @param id the client's instance id; zero if the client has no id yet
     */
    TelemetryClient get(Uuid id, RequestContext sender) {
        SortedMap<String, SortedMap<String, String>> present = subscriptions.get();
        Uuid known = id.equals(Uuid.ZERO) ? Uuid.random(ids) : id;
        TelemetryClient client = clients.get(known);
        if (client == null || !client.isPresent(sender.peer(), present)) {
            client = new TelemetryClient(known, sender.peer(), present, wanted(known, sender, present), IDLE_INTERVAL);
            clients.put(known, client);
        }
        return client;
    }

    private static List<ClientMetricsConfig> wanted(
            Uuid id, RequestContext sender, SortedMap<String, SortedMap<String, String>> configs) {
        Map<String, String> client = Map.of(
                ClientMetricsConfig.CLIENT_INSTANCE_ID, id.toString(),
                ClientMetricsConfig.CLIENT_ID, sender.clientId(),
                ClientMetricsConfig.CLIENT_SOFTWARE_NAME, sender.software().name(),
                ClientMetricsConfig.CLIENT_SOFTWARE_VERSION, sender.software().version(),
                ClientMetricsConfig.CLIENT_SOURCE_ADDRESS, sender.clientHost().substring(1),
                ClientMetricsConfig.CLIENT_SOURCE_PORT, sender.clientPort());
        return configs.values().stream()
                .filter(config -> !config.isEmpty())
                .map(ClientMetricsConfig::of)
                .filter(subscription -> subscription.isFor(client))
                .toList();
    }
}
