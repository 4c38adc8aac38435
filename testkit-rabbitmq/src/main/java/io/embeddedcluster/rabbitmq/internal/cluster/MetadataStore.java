package io.embeddedcluster.rabbitmq.internal.cluster;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.raft.RaftNode;
import io.embeddedcluster.internal.raft.RaftRole;
import io.embeddedcluster.internal.raft.StateMachine;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Permission;
import io.embeddedcluster.rabbitmq.internal.topology.Topology;
import io.embeddedcluster.rabbitmq.internal.topology.User;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the topology with Raft, as RabbitMQ's Khepri does. All nodes are members, and each node reads its own copy. So a minority still routes
 * messages, but cannot declare anything.
 *
 * <p>A node numbers its changes, and sends them to the leader until it has applied them itself. The numbers keep a change from being applied twice.
 */
public final class MetadataStore implements StateMachine {

    /** The name of the Raft group. */
    public static final String GROUP = "metadata";

    /**
     * The number of declarations and deletions, for example of queues, that can wait at one node while the cluster has
     * no majority. The node drops a further request without an answer, so the client's call times out.
     */
    @Limit("RabbitMQ")
    private static final int MOST_OPEN_CHANGES = 10_000;

    private record Open(long number, ByteBuffer entry, Runnable whenApplied) {}

    /** The last change of a node that the log has. */
    private record Mark(long runId, long number) {}

    private final Host host;
    private final long runId;
    private final Topology topology = new Topology();
    private final Map<Integer, Mark> marks = new TreeMap<>();
    private final Deque<Open> open = new ArrayDeque<>();

    /** The changes of followers that have come before this node could lead. Followers know their leader a moment before the leader serves. */
    private final List<ByteBuffer> early = new ArrayList<>();

    private @Nullable RaftNode raft;
    private Runnable whenChanged = () -> {};
    private long lastNumber;
    private long appliedCount;
    private long announcedCount;
    private long oldestAtLastTick;

    /** Makes the store of one run of a node. Each cluster begins with the default user and the default virtual host. */
    public MetadataStore(Host host, long runId, RabbitConfig config) {
        this.host = host;
        this.runId = runId;
        topology.replace(List.of(
                new Change.PutUser(User.withPassword(config.user(), config.password(), List.of("administrator"))),
                new Change.PutVirtualHost(
                        config.virtualHost(), Table.EMPTY.with("description", "Default virtual host")),
                new Change.PutPermission(Permission.all(config.virtualHost(), config.user()))));
    }

    /**
     * Joins the group.
     *
     * @param listener runs after each change, before the sender of the change goes on
     */
    public void start(RaftMembers members, List<Integer> nodes, Runnable listener) {
        whenChanged = listener;
        RaftNode member = members.start(GROUP, nodes, this);
        member.onApplicationMessage((sender, entry) -> {
            if (!member.propose(entry) && early.size() < MOST_OPEN_CHANGES) {
                early.add(entry);
            }
        });
        raft = member;
    }

    /** {@return the topology as far as this node has applied the log} */
    public Topology topology() {
        return topology;
    }

    /** {@return how many changes this node has put into effect} */
    public long version() {
        return announcedCount;
    }

    /** {@return whether this node knows a leader} */
    public boolean hasLeader() {
        return raft != null && raft.leader() != null;
    }

    // Reference rabbitmq#behaviour-under-faults: declaring a queue or another object, starting a node | Both need a
    // majority of all nodes. The node that declares a queue knows it slightly earlier than the other nodes. So publish
    // through the connection that has declared the queue
    /** Sends a change to all nodes, and runs a step when this node has applied the change. Without a majority, both wait for ever. */
    public void submit(Change change, Runnable whenApplied) {
        if (open.size() < MOST_OPEN_CHANGES) {
            long number = ++lastNumber;
            open.addLast(new Open(
                    number,
                    FieldWriter.bytesOf(out -> change.write(out.int64(runId).int64(number))),
                    whenApplied));
            send(open.getLast());
        }
    }

    /** Sends some changes, and runs a step when this node has applied all of them. */
    public void submit(List<? extends Change> changes, Runnable whenApplied) {
        if (changes.isEmpty()) {
            host.execute(whenApplied);
        } else {
            changes.subList(0, changes.size() - 1).forEach(change -> submit(change, () -> {}));
            submit(changes.get(changes.size() - 1), whenApplied);
        }
    }

    private void send(Open change) {
        NodeName leader = raft == null ? null : raft.leader();
        if (raft != null && leader != null && !raft.propose(change.entry()) && !leader.equals(host.name())) {
            raft.send(leader, change.entry());
        }
    }

    /** Sends the open changes again if no change has ended since the last call. */
    public void tick() {
        long oldest = open.isEmpty() ? 0 : open.getFirst().number();
        if (oldest == oldestAtLastTick) {
            open.forEach(this::send);
        }
        oldestAtLastTick = oldest;
    }

    @Override
    public void roleChanged(RaftRole role, long term, @Nullable NodeName leader) {
        host.execute(() -> {
            early.forEach(Objects.requireNonNull(raft)::propose);
            early.clear();
            open.forEach(this::send);
        });
    }

    @Override
    public void apply(long index, long term, ByteBuffer entry) {
        FieldReader in = new FieldReader(entry);
        Mark mark = new Mark(in.int64(), in.int64());
        Mark last = marks.getOrDefault(Ids.nodeOf(mark.runId()), new Mark(0, 0));
        if (mark.runId() == last.runId()
                ? mark.number() == last.number() + 1
                : mark.runId() > last.runId() && mark.number() == 1) {
            marks.put(Ids.nodeOf(mark.runId()), mark);
            Change.read(in).apply(topology);
            appliedCount++;
            host.execute(this::afterChanges);
        }
    }

    /** Runs outside of Raft's own code, because the listener starts and stops other groups. */
    private void afterChanges() {
        announcedCount = appliedCount;
        whenChanged.run();
        Mark own = marks.getOrDefault(Ids.nodeOf(runId), new Mark(0, 0));
        while (own.runId() == runId && !open.isEmpty() && open.getFirst().number() <= own.number()) {
            open.removeFirst().whenApplied().run();
        }
    }

    @Override
    public ByteBuffer snapshot() {
        return FieldWriter.bytesOf(out -> out.list(
                        marks.values(), (mark, each) -> each.int64(mark.runId()).int64(mark.number()))
                .list(topology.asChanges(), Change::write)
                .int64(appliedCount));
    }

    @Override
    public void restore(ByteBuffer snapshot, long lastIndex, long lastTerm) {
        FieldReader in = new FieldReader(snapshot);
        marks.clear();
        in.list(each -> new Mark(each.int64(), each.int64()))
                .forEach(mark -> marks.put(Ids.nodeOf(mark.runId()), mark));
        topology.replace(in.list(Change::read));
        appliedCount = in.int64();
        host.execute(this::afterChanges);
    }
}
