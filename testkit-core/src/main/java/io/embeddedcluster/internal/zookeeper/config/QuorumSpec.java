package io.embeddedcluster.internal.zookeeper.config;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.raft.RaftSpec;
import io.embeddedcluster.internal.zookeeper.handler.EnsembleConfig;
import io.embeddedcluster.internal.zookeeper.handler.EnsembleMember;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The settings of one server of an ensemble.
 *
 * @param serverId the id of this server; it is the highest byte of the session ids that the server creates
 * @param self the name of its node
 * @param members the first members of the ensemble, the same on all servers; this server need not be one of them
 * @param config the config of the server
 * @param raft the settings for Raft
 * @param endsOrphansEarly whether the session of a node of this cluster ends soon after its process has ended, and not only at
 *     its timeout
 */
public record QuorumSpec(
        int serverId,
        NodeName self,
        List<EnsembleMember> members,
        QuorumConfig config,
        RaftSpec raft,
        boolean endsOrphansEarly) {

    public QuorumSpec {
        members = List.copyOf(members);
    }

    /**
     * Returns the default settings.
     *
     * @param names the names of all servers, in the order of their ids, which start at 1
     */
    public static QuorumSpec of(NodeName self, List<NodeName> names) {
        if (!names.contains(self)) {
            throw new IllegalArgumentException(self + " is not among the members " + names);
        }
        List<EnsembleMember> members = new ArrayList<>();
        names.forEach(name -> members.add(EnsembleMember.local(members.size() + 1, false, null)));
        return new QuorumSpec(
                names.indexOf(self) + 1, self, members, QuorumConfig.DEFAULTS, RaftSpec.of(self, names), true);
    }

    /** Returns the default settings of a server in an ensemble with these members. The server need not be one of them. */
    public static QuorumSpec of(String cluster, int serverId, List<EnsembleMember> members) {
        NodeName self = QuorumName.of(cluster, serverId);
        RaftSpec raft = RaftSpec.of(self, EnsembleMembership.of(EnsembleConfig.initial(members), self));
        return new QuorumSpec(serverId, self, members, QuorumConfig.DEFAULTS, raft, true);
    }

    /** {@return the same settings with another configuration} */
    public QuorumSpec withConfig(QuorumConfig config) {
        return new QuorumSpec(serverId, self, members, config, raft, endsOrphansEarly);
    }

    /** {@return the same settings with other settings for Raft} */
    public QuorumSpec withRaft(RaftSpec raft) {
        return new QuorumSpec(serverId, self, members, config, raft, endsOrphansEarly);
    }

    /** {@return the same settings, but sessions of nodes of this cluster end only at their timeout} */
    public QuorumSpec withoutEarlyEnds() {
        return new QuorumSpec(serverId, self, members, config, raft, false);
    }

    /** {@return the same settings with addresses for clients, one per member, which {@code /zookeeper/config} shows} */
    public QuorumSpec withClientAddresses(List<String> addresses) {
        List<EnsembleMember> addressed = IntStream.range(0, members.size())
                .mapToObj(i ->
                        EnsembleMember.local(members.get(i).id(), members.get(i).isObserver(), addresses.get(i)))
                .toList();
        return new QuorumSpec(serverId, self, addressed, config, raft, endsOrphansEarly);
    }

    /** {@return whether this server is standalone, without an ensemble} */
    public boolean isStandalone() {
        return members.size() == 1 && config.standaloneEnabled();
    }

    /** {@return the first data of {@code /zookeeper/config}} */
    public String membership() {
        return EnsembleConfig.initial(members).toString();
    }
}
