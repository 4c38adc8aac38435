package io.embeddedcluster.toy;

import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.internal.observer.NodeObserver;
import io.embeddedcluster.internal.raft.RaftNode;
import io.embeddedcluster.internal.raft.RaftRole;
import io.embeddedcluster.internal.raft.RaftSpec;
import io.embeddedcluster.internal.raft.StateMachine;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One node: a log of values that Raft replicates. Threading: the node's event loop. */
final class ToyNode implements NodeProgram, StateMachine {

    private final Host host;
    private final NodeObserver observer;
    private final RaftNode raft;
    private final Map<String, Runnable> whenCommitted = new TreeMap<>();
    private final List<String> log = new ArrayList<>();

    ToyNode(Host host, List<NodeName> all, ClusterObserver observer) {
        this.host = host;
        this.observer = new NodeObserver(host, List.of(observer));
        this.raft = new RaftNode(RaftSpec.of(host.name(), all), host, this);
    }

    @Override
    public void start() {
        raft.start();
        host.network().listen(stream -> new ToyConnection(host, this, stream));
    }

    @Override
    public void shutdown(Runnable done) {
        raft.transferLeadership();
        done.run();
    }

    boolean hasAppliedAllAsLeader() {
        return raft.isIdleLeader();
    }

    /** {@return all values that were put, as {@code key=value}, oldest first} */
    List<String> log() {
        return List.copyOf(log);
    }

    void serve(String command, String key, String value, Consumer<String> answer) {
        if (raft.role() != RaftRole.LEADER) {
            answer.accept("ERROR not the leader");
        } else if (command.equals("GET")) {
            answer.accept("OK "
                    + log.stream().filter(put -> put.startsWith(key + "=")).reduce("", (old, put) -> put));
        } else {
            String entry = raft.term() + "." + whenCommitted.size() + "." + log.size() + " " + key + "=" + value;
            whenCommitted.put(entry, () -> {
                observer.tell(new ToyPut(key + "=" + value));
                answer.accept("OK");
            });
            raft.propose(ByteBuffer.wrap(entry.getBytes(StandardCharsets.UTF_8)));
        }
    }

    @Override
    public void apply(long index, long term, ByteBuffer entry) {
        String text = StandardCharsets.UTF_8.decode(entry.duplicate()).toString();
        log.add(text.substring(text.indexOf(' ') + 1));
        whenCommitted.getOrDefault(text, () -> {}).run();
    }

    @Override
    public ByteBuffer snapshot() {
        return ByteBuffer.wrap(String.join("\n", log).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void restore(ByteBuffer snapshot, long lastIndex, long lastTerm) {
        log.clear();
        StandardCharsets.UTF_8.decode(snapshot.duplicate()).toString().lines().forEach(log::add);
    }

    @Override
    public void roleChanged(RaftRole role, long term, @Nullable NodeName leader) {}
}
