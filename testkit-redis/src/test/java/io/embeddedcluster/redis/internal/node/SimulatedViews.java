package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.check.DataDigest;
import io.embeddedcluster.redis.internal.check.LossStory;
import io.embeddedcluster.redis.internal.check.ServerView;
import io.embeddedcluster.redis.internal.check.Servers;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Shows simulated servers to a check. */
record SimulatedViews(SimulatedServers servers) implements Servers {

    private Inspection inspection(NodeName node) {
        return servers.running(node).orElseThrow().inspection();
    }

    @Override
    public List<ServerView> views() {
        return servers.runningNames().stream()
                .map(name -> inspection(name).view())
                .toList();
    }

    @Override
    public Optional<DataDigest> digest(NodeName node) {
        return servers.running(node).map(present -> present.inspection().digest());
    }

    @Override
    public NavigableMap<String, Long> keyDigests(NodeName node) {
        return inspection(node).keyDigests();
    }

    @Override
    public Set<NodeName> lyingDisks() {
        return Set.of();
    }

    @Override
    public List<Throwable> defects() {
        return List.of();
    }

    @Override
    public void record(LossStory write) {
        servers.world.journal().record(write.node(), "lost-write", write.story());
    }

    @Override
    public boolean await(String what, BooleanSupplier condition) {
        return servers.world.runUntil(condition, Duration.ofSeconds(2));
    }
}
