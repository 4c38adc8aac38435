package io.embeddedcluster.internal.engine.live;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.LinkName;
import io.embeddedcluster.internal.engine.Links;
import io.embeddedcluster.internal.host.Fabric;
import io.embeddedcluster.internal.host.Link;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.AcceptPolicy;
import io.embeddedcluster.internal.host.live.Forgetting;
import io.embeddedcluster.internal.host.toxic.InstalledToxic;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/** The links between the nodes of a running cluster, and between clients and nodes. Threading: any thread but an event loop. */
public class FabricLinks implements Links {

    private final LiveNodes live;

    /** Makes the links of a running cluster. */
    public FabricLinks(LiveNodes live) {
        this.live = live;
    }

    @Override
    public InjectedFault disturb(Collection<LinkName> links, String description, Toxic toxic, double share) {
        InstalledToxic installed = InstalledToxic.install(
                live.fabric(),
                links.stream().map(this::link).toList(),
                toxic,
                share,
                link -> live.faultRandom(description + " " + link.name()));
        return InjectedFault.of(installed::firedCount, installed::remove);
    }

    private Link link(LinkName name) {
        Fabric fabric = live.fabric();
        if (LinkName.isAddress(name.from())) {
            return fabric.fromOutside(name.from(), new NodeName(name.to()));
        }
        if (LinkName.isAddress(name.to())) {
            return fabric.toOutside(new NodeName(name.from()), name.to());
        }
        if (name.from().equals(LinkName.CLIENT)) {
            return fabric.fromClients(new NodeName(name.to()));
        }
        NodeName from = new NodeName(name.from());
        return name.to().equals(LinkName.CLIENT) ? fabric.toClients(from) : fabric.link(from, new NodeName(name.to()));
    }

    @Override
    public final InjectedFault turnAway(String node, boolean isSilent) {
        NodeSlot<?> slot = live.slot(node);
        AcceptPolicy how = isSilent ? AcceptPolicy.IGNORE : AcceptPolicy.REFUSE;
        slot.turnAway(how, true);
        return InjectedFault.of(() -> 1, () -> slot.turnAway(how, false));
    }

    @Override
    public final int reset(Collection<LinkName> links, String description, double share) {
        RandomGenerator random = live.faultRandom(description);
        AtomicInteger count = new AtomicInteger();
        for (LinkName sent : fromNodes(links)) {
            live.slot(sent.from()).onStreams(link(sent), stream -> {
                if (random.nextDouble() < share) {
                    count.incrementAndGet();
                    stream.breakOff();
                }
            });
        }
        return count.get();
    }

    @Override
    public InjectedFault forget(Collection<LinkName> links, String description, double share, boolean resetsSender) {
        Forgetting fault = new Forgetting(share, live.faultRandom(description));
        for (LinkName sent : fromNodes(links)) {
            Forgetting.Reset reset = !resetsSender
                    ? Forgetting.Reset.NONE
                    : links.contains(sent) ? Forgetting.Reset.NODE : Forgetting.Reset.PEER;
            int openCount = live.slot(sent.from()).onStreams(link(sent), stream -> fault.strike(stream, reset));
            if (openCount == 0 && !sent.to().equals(LinkName.CLIENT)) {
                throw new UnsupportedOperationException(
                        description + " is not supported, because these nodes have no open connection,"
                                + " and votes and heartbeats travel without one (expected: a cut, a black hole, or nodes that are connected)");
            }
        }
        return InjectedFault.of(fault::connectionCount, fault::end);
    }

    /** A connection uses two links, one for each direction. Returns one of them, over which a node sends. */
    private static Set<LinkName> fromNodes(Collection<LinkName> links) {
        Set<LinkName> chosen = new LinkedHashSet<>();
        for (LinkName name : links) {
            LinkName sent = name.from().equals(LinkName.CLIENT) ? name.reversed() : name;
            if (!chosen.contains(sent.reversed())) {
                chosen.add(sent);
            }
        }
        return chosen;
    }
}
