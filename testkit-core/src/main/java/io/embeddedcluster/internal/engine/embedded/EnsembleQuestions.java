package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StoredValues;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.judge.check.EnsembleTruth;
import io.embeddedcluster.internal.judge.check.QuorumContent;
import io.embeddedcluster.internal.judge.check.QuorumReplica;
import io.embeddedcluster.internal.judge.check.TermStart;
import io.embeddedcluster.internal.judge.check.ZnodeState;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.zookeeper.QuorumServer;
import io.embeddedcluster.internal.zookeeper.ServerSnapshot;
import io.embeddedcluster.internal.zookeeper.replicated.StateSnapshot;
import io.embeddedcluster.internal.zookeeper.session.ServerSession;
import io.embeddedcluster.internal.zookeeper.tree.EphemeralOwner;
import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.tree.ZnodePath;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/** Asks the quorum nodes for the state that a check needs. Threading: any thread but an event loop. */
final class EnsembleQuestions {

    /** How long a serving node may take to apply what the other nodes have applied. Nodes are slow only if the whole machine is slow. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(10);

    /**
     * If clients write all the time, the servers are never at the same transaction. After this many transactions, each server has recorded
     * one or two digests that can be compared.
     */
    private static final long TRANSACTIONS_TO_COMPARE = 256;

    private final EmbeddedNodes running;

    EnsembleQuestions(EmbeddedNodes running) {
        this.running = running;
    }

    /**
     * Returns the state of all nodes. First waits until the serving nodes have applied the same transactions, or enough new ones to compare
     * their digests.
     */
    EnsembleTruth truth() {
        // Reads the acknowledgements before the states of the nodes. Otherwise, a write that is acknowledged in between
        // would look lost.
        List<Long> acknowledged = running.zxids().acknowledged();
        Collection<Position> start = positions().values();
        long awaitedIndex = start.stream().mapToLong(Position::index).max().orElse(0);
        long zxidToCompare = start.stream().mapToLong(Position::zxid).max().orElse(0) + TRANSACTIONS_TO_COMPARE;
        List<TermStart> termStarts = new ArrayList<>();
        List<QuorumReplica> replicas = replicas(settled(awaitedIndex, zxidToCompare));
        running.zxids()
                .termStarts()
                .forEach((term, zxids) -> zxids.forEach(zxid -> termStarts.add(new TermStart(zxid, term))));
        return new EnsembleTruth(replicas, awaitedIndex, acknowledged, termStarts);
    }

    /** {@return the values of the application's znodes; empty without a quorum leader} */
    Optional<Map<Place, List<String>>> values() {
        if (running.quorum().isEmpty()) {
            return Optional.of(Map.of());
        }
        Predicate<String> isLeftOut = running.brokers().isEmpty() ? any -> false : ZnodePaths::isOfBrokers;
        try {
            return running.quorumLeaderId()
                    .flatMap(any -> EnsembleSessions.bestInformed(
                            running.quorum(), "show its values", server -> server.values(isLeftOut)))
                    .flatMap(StoredValues::result);
        } catch (IllegalStateException | RejectedExecutionException noAnswer) {
            return Optional.empty();
        }
    }

    private SortedMap<Integer, ServerSnapshot> settled(long awaitedIndex, long zxidToCompare) {
        AtomicReference<SortedMap<Integer, ServerSnapshot>> settled = new AtomicReference<>();
        boolean haveSettled = Polling.await("all quorum nodes have the same transactions", SETTLE_TIMEOUT, () -> {
            settledNow(awaitedIndex, zxidToCompare).ifPresent(settled::set);
            return settled.get() != null;
        });
        if (haveSettled) {
            return Objects.requireNonNull(settled.get());
        }
        running.live()
                .journal()
                .record("cluster", "check-timed-out", "reason=the quorum nodes did not reach the same transactions");
        return snapshots(); // if a node lags, the snapshots show it, and the check reports an anomaly
    }

    private Optional<SortedMap<Integer, ServerSnapshot>> settledNow(long awaitedIndex, long zxidToCompare) {
        if (!haveSettled(positions().values(), awaitedIndex, zxidToCompare)) {
            return Optional.empty();
        }
        SortedMap<Integer, ServerSnapshot> snapshots = snapshots();
        return haveSettled(positions(snapshots), awaitedIndex, zxidToCompare)
                ? Optional.of(snapshots)
                : Optional.empty();
    }

    /**
     * Returns whether the serving nodes can be compared. The node that had the highest index may be down by now. The remaining nodes must
     * reach this index nevertheless.
     */
    static boolean haveSettled(Collection<Position> serving, long awaitedIndex, long zxidToCompare) {
        boolean areFarEnough = serving.stream().allMatch(position -> position.index() >= awaitedIndex);
        boolean holdTheSame =
                serving.stream().mapToLong(Position::index).distinct().count() <= 1;
        return areFarEnough && (holdTheSame || serving.stream().allMatch(position -> position.zxid() >= zxidToCompare));
    }

    /** Returns the positions of the serving nodes. The other nodes have no leader from which they could get newer transactions. */
    private SortedMap<Integer, Position> positions() {
        SortedMap<Integer, Position> positions = ask(
                "show its last transaction",
                server -> new Position(server.isServing(), server.lastAppliedIndex(), server.lastZxid()));
        positions.values().removeIf(position -> !position.isServing());
        return positions;
    }

    private static List<Position> positions(SortedMap<Integer, ServerSnapshot> snapshots) {
        return snapshots.values().stream()
                .filter(ServerSnapshot::isServing)
                .map(snapshot -> new Position(true, snapshot.appliedIndex(), snapshot.zxid()))
                .toList();
    }

    private SortedMap<Integer, ServerSnapshot> snapshots() {
        return ask("give a snapshot", QuorumServer::serverSnapshot);
    }

    private <T> SortedMap<Integer, T> ask(String what, Function<QuorumServer, T> question) {
        SortedMap<Integer, T> answers = new TreeMap<>();
        for (int id = 1; id <= running.quorum().size(); id++) {
            int node = id;
            running.quorumNode(id)
                    .ask(what, program -> question.apply(program.server()))
                    .ifPresent(answer -> answers.put(node, answer));
        }
        return answers;
    }

    private static List<QuorumReplica> replicas(SortedMap<Integer, ServerSnapshot> snapshots) {
        // Nodes with the same state share one decoded copy. The order of this map does not matter, because it is only
        // used for look-ups.
        Map<ByteBuffer, QuorumContent> decoded = new HashMap<>();
        List<QuorumReplica> replicas = new ArrayList<>();
        snapshots.forEach((node, snapshot) -> replicas.add(new QuorumReplica(
                node,
                snapshot.isLeader(),
                snapshot.isServing(),
                snapshot.appliedIndex(),
                snapshot.zxid(),
                snapshot.digests(),
                decoded.computeIfAbsent(snapshot.state(), EnsembleQuestions::content))));
        return replicas;
    }

    private static QuorumContent content(ByteBuffer state) {
        StateSnapshot snapshot = StateSnapshot.read(state.duplicate());
        TreeSet<Long> sessions = new TreeSet<>();
        snapshot.sessions().all().stream().map(ServerSession::id).forEach(sessions::add);
        TreeMap<String, ZnodeState> znodes = new TreeMap<>();
        snapshot.tree().walk(ZnodePath.ROOT, (path, znode) -> znodes.put(path, state(znode)));
        return new QuorumContent(sessions, znodes);
    }

    private static ZnodeState state(Znode znode) {
        CRC32C data = new CRC32C();
        byte[] bytes = znode.data();
        if (bytes != null) {
            data.update(bytes);
        }
        long session = EphemeralOwner.isSession(znode.ephemeralOwner()) ? znode.ephemeralOwner() : 0;
        return new ZnodeState(
                session,
                znode.stat() + " data=" + (bytes == null ? "null" : "crc:" + Long.toHexString(data.getValue()))
                        + " acl=" + znode.acl());
    }

    /** The last transaction that a node has applied, by its index in the log and its zxid. */
    record Position(boolean isServing, long index, long zxid) {}
}
