package io.embeddedcluster.rabbitmq.internal.cluster;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.raft.RaftGroups;
import io.embeddedcluster.internal.raft.RaftNode;
import io.embeddedcluster.internal.raft.RaftSpec;
import io.embeddedcluster.internal.raft.StateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Raft groups of one node. As in RabbitMQ's Ra, a follower seeks a new leader at once if the connection to its leader ends, and only after {@code
 * net_ticktime} if the leader is silent.
 */
public final class RaftMembers {

    private static final Duration HEARTBEAT = Duration.ofMillis(100);

    private final Host host;
    private final RaftGroups groups;
    private final Duration tickTime;
    private final Map<String, RaftNode> members = new TreeMap<>();

    /** Begins without groups. */
    public RaftMembers(Host host, Peers peers, Duration tickTime) {
        this.host = host;
        this.groups = new RaftGroups(host);
        this.tickTime = tickTime;
        peers.listen((node, isUp) -> members.values().stream()
                .filter(member -> !isUp && Ids.name(node).equals(member.leader()))
                .forEach(RaftNode::forgetLeader));
    }

    /**
     * Starts the member of a group.
     *
     * @param nodes the first node leads a new group
     */
    public RaftNode start(String group, List<Integer> nodes, StateMachine machine) {
        boolean isNew = !groups.hasFiles(group);
        RaftSpec spec = RaftSpec.of(host.name(), nodes.stream().map(Ids::name).toList())
                .withFirstCandidate(Ids.name(nodes.get(0)))
                .withTimes(HEARTBEAT, tickTime, tickTime.plus(tickTime.dividedBy(2)));
        RaftNode member = groups.start(group, spec, machine);
        members.put(group, member);
        if (!isNew) {
            member.forgetLeader();
        }
        return member;
    }

    /** Stops the member of a group, and deletes its files. */
    public void delete(String group) {
        members.remove(group);
        groups.delete(group);
    }

    /** Deletes the files of the groups that have ended while this node was down. */
    public void deleteOthers() {
        groups.deleteOthers();
    }

    /** {@return whether the disk has failed for a member, which has stopped then} */
    public boolean hasFailed() {
        return members.values().stream().anyMatch(RaftNode::isStopped);
    }

    /** Asks followers to take over all groups that this node leads. */
    public void handOver() {
        members.values().forEach(RaftNode::transferLeadership);
    }

    /** {@return whether this node leads a group that another node could lead} */
    public boolean leadsAny() {
        return members.values().stream()
                .anyMatch(member -> !member.activePeers().isEmpty());
    }
}
