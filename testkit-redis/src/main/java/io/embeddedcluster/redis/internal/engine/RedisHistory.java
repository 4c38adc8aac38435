package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.redis.internal.check.RedisFindings;
import io.embeddedcluster.redis.internal.check.Servers;
import io.embeddedcluster.redis.internal.history.NodeWrites;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.recording.RedisRecording;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The history that the servers record, and its findings. Threading: any thread but an event loop. */
final class RedisHistory implements History {

    private final LiveNodes live;
    private final RedisRecording recording;
    private final WriteLedger ledger;
    private final Servers servers;
    private final QueueCheck queues;

    /** How many writes each node had acknowledged when the history began. */
    private volatile Map<NodeName, Long> earlierCounts = Map.of();

    RedisHistory(LiveNodes live, RedisRecording recording, WriteLedger ledger, Servers servers, QueueCheck queues) {
        this.queues = queues;
        this.live = live;
        this.recording = recording;
        this.ledger = ledger;
        this.servers = servers;
    }

    @Override
    public synchronized void start() {
        requireOpen();
        if (!recording.isOn()) {
            Rehearsal.runOnce();
            forgetWrites();
            recording.queues().log().start();
            recording.start();
        }
    }

    @Override
    public boolean isRecording() {
        return recording.isOn();
    }

    @Override
    public void clear() {
        forgetWrites();
        recording.clear();
        recording.queues().clear();
        live.effects().clear();
    }

    private void forgetWrites() {
        ledger.forgetEvictions();
        earlierCounts = ledger.writes().stream().collect(Collectors.toMap(NodeWrites::node, NodeWrites::count));
    }

    @Override
    public List<Operation> operations() {
        requireOpen();
        return recording.operations();
    }

    @Override
    public List<Finding> findings() {
        requireOpen();
        HistorySetting.requireOn(recording.isOn());
        return Stream.of(
                        live.effects().findings(),
                        live.ofPresentTest(new RedisFindings(ledger, servers, live.journal()).after(earlierCounts)),
                        live.ofPresentTest(queues.findings()))
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Finding::status))
                .toList();
    }

    QueueCheck queues() {
        return queues;
    }

    private void requireOpen() {
        if (live.isClosed()) {
            throw new IllegalStateException("the cluster is closed");
        }
    }
}
