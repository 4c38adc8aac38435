package io.embeddedcluster.internal.zookeeper.config;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.raft.Membership;
import io.embeddedcluster.internal.zookeeper.handler.EnsembleConfig;
import java.util.List;

/** Converts an ensemble to Raft's terms: participants are voters, observers are learners. */
public final class EnsembleMembership {

    private EnsembleMembership() {}

    /** {@return the members of a configuration, as a node of the ensemble calls them} */
    public static Membership of(EnsembleConfig config, NodeName self) {
        return new Membership(names(config.participants(), self), names(config.observers(), self));
    }

    private static List<NodeName> names(List<Integer> ids, NodeName self) {
        return ids.stream().map(id -> QuorumName.beside(self, id)).toList();
    }
}
