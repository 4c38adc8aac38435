package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.EngineHistory;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.redis.internal.check.RedisFindings;
import io.embeddedcluster.redis.internal.check.Servers;
import io.embeddedcluster.redis.internal.history.NodeWrites;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.recording.RedisRecording;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The history that the servers record, and its findings. Threading: any thread but an event loop. */
final class RedisHistory extends EngineHistory {

    private final Engine engine;
    private final LiveNodes live;
    private final RedisRecording recording;
    private final WriteLedger ledger;
    private final Servers servers;
    private final QueueCheck queues;

    /** How many writes each node had acknowledged when the history began. */
    private volatile Map<NodeName, Long> earlierCounts = Map.of();

    RedisHistory(
            Engine engine,
            LiveNodes live,
            RedisRecording recording,
            WriteLedger ledger,
            Servers servers,
            QueueCheck queues) {
        super(engine, recording);
        this.engine = engine;
        this.queues = queues;
        this.live = live;
        this.recording = recording;
        this.ledger = ledger;
        this.servers = servers;
    }

    @Override
    public synchronized void start() {
        engine.requireOpen();
        if (!isRecording()) {
            Rehearsal.runOnce();
            forgetWrites();
            recording.queues().log().start();
            super.start();
        }
    }

    @Override
    public void clear() {
        forgetWrites();
        recording.queues().clear();
        super.clear();
    }

    private void forgetWrites() {
        ledger.forgetEvictions();
        earlierCounts = ledger.writes().stream().collect(Collectors.toMap(NodeWrites::node, NodeWrites::count));
    }

    // Reference redis#findings-of-a-history: `lost-message` | Redis has confirmed that it stored a job, but the job is
    // gone
    // Reference redis#findings-of-a-history: `lost-delivery` | a client took a job, but the reply never left the server
    // Reference redis#findings-of-a-history: `duplicate-message` | a client has sent a job again, because the
    // confirmation was lost
    // Reference redis#findings-of-a-history: `redelivered-message` | a client has received a job again
    @Override
    protected List<Finding> ownFindings() {
        List<Finding> ofWrites = new RedisFindings(ledger, servers, live.journal()).after(earlierCounts);
        return live.ofPresentTest(
                Stream.concat(ofWrites.stream(), queues.findings().stream()).toList());
    }

    QueueCheck queues() {
        return queues;
    }

    @Override
    public void close() {
        recording.queues().log().close();
        super.close();
    }
}
