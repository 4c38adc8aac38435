package io.embeddedcluster.internal.toxiproxy;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.fault.LinkInjector;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A proxy for the links between two ends of a cluster. Its toxics are faults of the cluster, and healing the faults removes them.
 * They need not fire: tests for Toxiproxy add a toxic to both directions, and then the first toxic keeps all data from the second.
 */
final class ClusterRoute implements Route {

    private final ClusterNode to;
    private final LinkFaults up;
    private final LinkFaults down;
    private final LinkFaults both;
    private @Nullable Fault shut;

    /** Creates the route. Data from the first end to the second counts as upstream. */
    ClusterRoute(ClusterFaults faults, FaultTarget from, ClusterNode to) {
        this.to = to;
        up = faults.link(from, to);
        down = faults.link(to, from);
        both = faults.between(from, to);
        // A proxy without toxics is no forgotten fault.
        Stream.of(up, down, both)
                .forEach(links -> ((LinkInjector) links).active().endChain());
    }

    /** The addresses of nodes cannot change. */
    @Override
    public String resolve(String listen, String upstream) {
        if (!listen.equals(to.address()) || !upstream.equals(to.address())) {
            throw new IllegalArgumentException(to.name() + " always listens at " + to.address() + " (requested: listen "
                    + listen + ", upstream " + upstream + ")");
        }
        return listen;
    }

    @Override
    public String open(String listen, String upstream) {
        if (shut != null) {
            shut.close();
            shut = null;
        }
        return listen;
    }

    @Override
    public void shut() {
        if (shut == null) {
            shut = both.cut().mayNotFire();
            both.reset();
        }
    }

    @Override
    public Applied apply(boolean isUpstream, Toxic toxic, double toxicity) {
        return new AppliedFault(isUpstream ? up : down, toxic, toxicity);
    }

    @Override
    public void close() {
        open("", "");
    }

    private static final class AppliedFault implements Applied {

        private final LinkFaults links;
        /** Null if the toxicity is 0. */
        private @Nullable Fault fault;

        AppliedFault(LinkFaults links, Toxic toxic, double toxicity) {
            this.links = links;
            begin(toxic, toxicity);
        }

        private void begin(Toxic toxic, double toxicity) {
            fault = toxicity == 0
                    ? null
                    : links.onSomeConnections(toxicity).add(toxic).mayNotFire();
        }

        // Reference toxiproxy#toxics: you change a `timeout` or `limit_data` toxic, and the proxy's upstream is one of
        // the testkit's servers | the connections continue | the testkit removes the toxic and adds it again. This
        // closes each connection on which the toxic has dropped data
        @Override
        public void change(Toxic toxic, double toxicity) {
            remove();
            begin(toxic, toxicity);
        }

        @Override
        public boolean isInForce() {
            return fault == null || fault.isActive();
        }

        @Override
        public void remove() {
            if (fault != null) {
                fault.close();
            }
        }
    }
}
