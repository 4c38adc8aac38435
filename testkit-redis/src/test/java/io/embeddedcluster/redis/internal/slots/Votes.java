package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Network;
import io.embeddedcluster.internal.host.NodeName;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The votes that leave the nodes of a simulated cluster. In one epoch, a node votes for one candidate at most, and only for a candidate that has
 * asked in this epoch. A wrong vote rarely makes a second winner, so {@link Elections} alone would need many more seeds.
 */
final class Votes {

    private record Term(NodeName node, long epoch) {}

    private final Set<Term> requests = new HashSet<>();
    private final Map<Term, NodeName> candidates = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    /** {@return the same host, which also shows each message that its node sends to this class} */
    Host watch(Host host) {
        Network network = proxy(Network.class, (self, method, arguments) -> {
            if (method.getName().equals("send")) {
                ByteBuffer bytes = ((ByteBuffer) arguments[1]).duplicate();
                sent(host.name(), (NodeName) arguments[0], BusReader.read(bytes).orElseThrow());
            }
            return method.invoke(host.network(), arguments);
        });
        return proxy(
                Host.class,
                (self, method, arguments) ->
                        method.getName().equals("network") ? network : method.invoke(host, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void sent(NodeName sender, NodeName receiver, BusMessage message) {
        long epoch = message.header().currentEpoch();
        if (message.body() instanceof BusMessage.VoteRequest) {
            requests.add(new Term(sender, epoch));
        } else if (message.body() instanceof BusMessage.Vote) {
            NodeName earlier = candidates.putIfAbsent(new Term(sender, epoch), receiver);
            if (earlier != null && !earlier.equals(receiver)) {
                violations.add(sender + " has voted for " + earlier + " and for " + receiver + " in epoch " + epoch);
            }
            if (!requests.contains(new Term(receiver, epoch))) {
                violations.add(sender + " has voted for " + receiver + " in epoch " + epoch
                        + ", in which this node has not asked");
            }
        }
    }

    void requireValid() {
        if (!violations.isEmpty()) {
            throw new AssertionError(violations.get(0));
        }
    }
}
