package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.Instance;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes a moment of each time in which a client does no work at a cluster or link. A client is an instance, or else all connections with one session and
 * client id. Threading: any thread.
 */
final class IdleClients implements Moments.Listener {

    private static final Duration IDLE = Duration.ofMillis(500);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
    private static final int MOST_CLIENTS = 1_000;

    private record Client(ClusterParts member, String name) {}

    private record LastRequest(Occurrence occurrence, long nanos) {}

    private final Map<Client, LastRequest> busy = new LinkedHashMap<>();

    private IdleClients() {}

    /** Gives a consumer the last request of each client that has become idle, and returns a function that ends this. */
    static Runnable watch(Moments moments, Consumer<Occurrence> idle) {
        IdleClients clients = new IdleClients();
        Runnable removal = moments.listen(clients);
        Runnable stop = moments.members()
                .get(0)
                .engine()
                .repeat(
                        "idle-clients",
                        BETWEEN_LOOKS,
                        () -> clients.takeIdle().stream()
                                .filter(last ->
                                        last.instance().map(Instance::isRunning).orElse(true))
                                .forEach(idle));
        return () -> {
            removal.run();
            stop.run();
        };
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        if (occurrence.hasNode() && busy.size() < MOST_CLIENTS) {
            EdgeRequest request = occurrence.request();
            String name =
                    occurrence.instance().map(Instance::name).orElse(request.session() + " " + request.clientId());
            busy.put(new Client(occurrence.member(), name), new LastRequest(occurrence, System.nanoTime()));
        }
        return Optional.empty();
    }

    private synchronized List<Occurrence> takeIdle() {
        List<LastRequest> idle = busy.values().stream()
                .filter(last -> System.nanoTime() - last.nanos() >= IDLE.toNanos())
                .toList();
        busy.values().removeAll(idle);
        return idle.stream().map(LastRequest::occurrence).toList();
    }
}
