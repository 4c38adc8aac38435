package io.embeddedcluster.rocketmq.internal.group;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The queues that orderly consumers have locked. A lock is in memory only, outlives the connection of its holder, and fences no request. */
public final class QueueLocks {

    private final Clock clock;
    private final long lifeNanos;
    private final Map<Place, Lock> locks = new LinkedHashMap<>();

    QueueLocks(Broker broker) {
        this.clock = broker.host().clock();
        this.lifeNanos = broker.config()
                .duration("rocketmq.broker.rebalance.lockMaxLiveTime")
                .toNanos();
    }

    /** {@return whether a consumer of the group holds a lock that has not expired} */
    public boolean isAnyHeldBy(String group) {
        return locks.entrySet().stream()
                .anyMatch(entry -> entry.getKey().group().equals(group) && isLive(entry.getValue()));
    }

    Frame lock(Frame request) {
        Json body = Json.read(request.body());
        String clientId = body.string("clientId");
        Set<Object> granted = new LinkedHashSet<>();
        for (Json queue : body.objects("mqSet")) {
            Place place = new Place(body.string("consumerGroup"), Place.queueOf(queue));
            Lock lock = locks.get(place);
            if (lock == null || lock.holder().equals(clientId) || !isLive(lock)) {
                locks.put(place, new Lock(clientId, clock.nanos()));
                granted.add(queue.value());
            }
        }
        return Frame.success().withJson(Map.of("lockOKMQSet", granted));
    }

    Frame unlock(Frame request) {
        Json body = Json.read(request.body());
        String clientId = body.string("clientId");
        for (Json queue : body.objects("mqSet")) {
            locks.computeIfPresent(
                    new Place(body.string("consumerGroup"), Place.queueOf(queue)),
                    (place, lock) -> lock.holder().equals(clientId) ? null : lock);
        }
        return Frame.success();
    }

    void expire(String clientId) {
        locks.values().removeIf(lock -> lock.holder().equals(clientId));
    }

    private boolean isLive(Lock lock) {
        return clock.nanos() - lock.renewedNanos() <= lifeNanos;
    }

    private record Lock(String holder, long renewedNanos) {}
}
