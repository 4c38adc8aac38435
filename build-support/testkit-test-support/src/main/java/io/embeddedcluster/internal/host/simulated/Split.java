package io.embeddedcluster.internal.host.simulated;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.Fabric;
import io.embeddedcluster.internal.host.Link;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.toxic.InstalledToxic;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Splits the network between two groups of nodes, for tests below the level of a cluster. */
public final class Split {

    private final InstalledToxic cut;

    private Split(Fabric fabric, List<Link> links) {
        this.cut = InstalledToxic.install(fabric, links, new Toxic.Cut(), 1, link -> new Random(0));
    }

    /** Splits both directions. */
    public static Split between(Fabric fabric, Set<NodeName> oneSide, Set<NodeName> otherSide) {
        List<Link> links = links(fabric, oneSide, otherSide);
        links.addAll(links(fabric, otherSide, oneSide));
        return new Split(fabric, links);
    }

    /** Splits one direction only. */
    public static Split oneWay(Fabric fabric, Set<NodeName> from, Set<NodeName> to) {
        return new Split(fabric, links(fabric, from, to));
    }

    private static List<Link> links(Fabric fabric, Set<NodeName> from, Set<NodeName> to) {
        List<Link> links = new ArrayList<>();
        from.forEach(one -> to.forEach(other -> links.add(fabric.link(one, other))));
        return links;
    }

    /** {@return how many packets the split has stopped} */
    public long firedCount() {
        return cut.firedCount();
    }

    /** Ends the split. The links then deliver what they held. */
    public void heal() {
        cut.remove();
    }
}
