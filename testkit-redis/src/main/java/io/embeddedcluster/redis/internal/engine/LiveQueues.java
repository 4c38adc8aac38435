package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.redis.internal.node.RedisNode;
import io.embeddedcluster.redis.internal.recording.QueueRecording;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Reads the lists and streams of the present masters. Threading: any thread but an event loop. */
record LiveQueues(QueueRecording recording, List<NodeSlot<RedisNode>> slots, Supplier<Topology> topology)
        implements QueueCheck.Queues {

    @Override
    public Set<String> names() {
        return recording.names();
    }

    @Override
    public Optional<Set<String>> storedIds(String queue) {
        return recording
                .place(queue)
                .flatMap(place -> topology.get()
                        .masterOfSlot(HashSlot.of(place.key()))
                        .flatMap(number -> slots.get(number - 1)
                                .ask(
                                        "show a queue",
                                        node -> node.inspection().messageIds(place.database(), place.key()))))
                .flatMap(ids -> ids);
    }
}
