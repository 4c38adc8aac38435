package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.process.ClientRelay;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.live.Relay;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupHeartbeatRequest;
import io.embeddedcluster.internal.kafka.wire.message.LeaveGroupRequest;
import io.embeddedcluster.internal.kafka.wire.message.SaslHandshakeRequest;
import io.embeddedcluster.internal.kafka.wire.message.SyncGroupRequest;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * A real broker that the testkit has not started. It knows the consumers whose requests pass its link, and so leaves the members of other
 * containers alone. Threading: any thread.
 */
public final class LinkedBroker {
    private final BrokerCall broker;
    private final Map<Client, String> memberIds = new ConcurrentHashMap<>();
    private volatile boolean needsLogin;

    private record Client(String group, String id) {}

    /** @param address as {@code host:port} */
    public LinkedBroker(String address) {
        broker = new BrokerCall(Relay.resolveUpstream(address));
    }

    /** {@return the relay of the link's node} */
    public ClientRelay relay(Host host) {
        RelayedExchanges exchanges =
                new RelayedExchanges(host, new NodeObserver(host, List.of()), new RelayedTopics(""));
        return ClientRelay.of(host, peer -> new BrokerConversation(exchanges, peer, this::learn));
    }

    private void learn(RelayedRequest request) {
        WireMessage body = request.body().orElse(null);
        String client = request.known().map(known -> known.header().clientId()).orElse("");
        if (body instanceof SaslHandshakeRequest) {
            needsLogin = true;
        } else if (body instanceof SyncGroupRequest sync) {
            memberIds.put(new Client(sync.groupId(), client), sync.memberId());
        } else if (body instanceof LeaveGroupRequest leave) {
            memberIds.remove(new Client(leave.groupId(), client));
        } else if (body instanceof ConsumerGroupHeartbeatRequest heartbeat) {
            memberIds.compute(
                    new Client(heartbeat.groupId(), client),
                    (same, earlier) -> heartbeat.memberEpoch() > 0 ? heartbeat.memberId() : null);
        }
    }

    /** {@return how many consumers are members of a group} */
    public int memberCount() {
        return memberIds.size();
    }

    /** {@return whether {@link #expel} works; the link has no login of its own} */
    public boolean canExpel() {
        return !needsLogin;
    }

    /** Removes the members with some client ids, as the broker would do after their timeouts. Threading: no event loop. */
    public void expel(Predicate<String> clientIds) {
        Map.copyOf(memberIds).forEach((client, memberId) -> {
            if (clientIds.test(client.id()) && memberIds.remove(client, memberId) && !needsLogin) {
                boolean unusedWasMember = broker.expel(client.group(), List.of(memberId));
            }
        });
    }
}
