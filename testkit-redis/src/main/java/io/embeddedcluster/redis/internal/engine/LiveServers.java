package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StoredValues;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.journal.RecordedEntry;
import io.embeddedcluster.redis.internal.check.DataDigest;
import io.embeddedcluster.redis.internal.check.LossStory;
import io.embeddedcluster.redis.internal.check.ServerView;
import io.embeddedcluster.redis.internal.check.Servers;
import io.embeddedcluster.redis.internal.node.Inspection;
import io.embeddedcluster.redis.internal.node.RedisNode;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Asks the nodes of a running cluster on their event loops. */
final class LiveServers implements Servers {

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final LiveNodes live;
    private final List<NodeSlot<RedisNode>> slots;

    private final Supplier<Topology> topology;

    LiveServers(LiveNodes live, List<NodeSlot<RedisNode>> slots, Supplier<Topology> topology) {
        this.topology = topology;
        this.live = live;
        this.slots = slots;
    }

    private static <T> Optional<T> ask(NodeSlot<RedisNode> slot, Function<Inspection, T> question) {
        return slot.ask("answer a check", node -> question.apply(node.inspection()));
    }

    private <T> Optional<T> ask(NodeName node, Function<Inspection, T> question) {
        return slots.stream()
                .filter(slot -> slot.name().equals(node))
                .findFirst()
                .flatMap(slot -> ask(slot, question));
    }

    @Override
    public List<ServerView> views() {
        Optional<NodeName> chosen = topology.get().chosenMaster();
        return slots.stream()
                .flatMap(slot -> ask(slot, Inspection::view).stream())
                .map(view -> chosen.stream().allMatch(view.node()::equals) ? view : view.replaced())
                .toList();
    }

    /** {@return the values of the present masters; empty unless each slot has exactly one master} */
    Optional<Map<Place, List<String>>> values() {
        try {
            List<ServerView> masters =
                    views().stream().filter(ServerView::isMaster).toList();
            int claimedCount = masters.stream()
                    .mapToInt(master -> master.slots()
                            .map(part -> part.owned().cardinality())
                            .orElse(HashSlot.COUNT))
                    .sum();
            if (claimedCount != HashSlot.COUNT || !topology.get().servesAllSlots()) {
                return Optional.empty();
            }
            StoredValues values = new StoredValues();
            for (ServerView master : masters) {
                if (ask(master.node(), server -> server.addKeysTo(values)).isEmpty()) {
                    return Optional.empty();
                }
            }
            return values.result();
        } catch (IllegalStateException | RejectedExecutionException noAnswer) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<DataDigest> digest(NodeName node) {
        return ask(node, Inspection::digest);
    }

    @Override
    public NavigableMap<String, Long> keyDigests(NodeName node) {
        return ask(node, Inspection::keyDigests).orElse(Collections.emptyNavigableMap());
    }

    @Override
    public Set<NodeName> lyingDisks() {
        Set<String> lying = live.journal().entries().stream()
                .filter(entry -> entry.kind().equals(RecordedEntry.LYING_DISK))
                .map(entry -> entry.node())
                .collect(Collectors.toSet());
        return slots.stream()
                .map(NodeSlot::name)
                .filter(name -> lying.contains(name.value()))
                .collect(Collectors.toSet());
    }

    @Override
    public List<Throwable> defects() {
        return live.defects();
    }

    @Override
    public boolean await(String what, BooleanSupplier condition) {
        return Polling.await(what, PATIENCE, condition);
    }

    @Override
    public void record(LossStory write) {
        live.journal().record(write.node(), "lost-write", write.story());
    }
}
