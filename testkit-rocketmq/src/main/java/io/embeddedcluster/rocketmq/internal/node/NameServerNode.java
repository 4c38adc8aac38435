package io.embeddedcluster.rocketmq.internal.node;

import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.rocketmq.internal.config.NodeSetup;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.controller.Controller;
import io.embeddedcluster.rocketmq.internal.peer.PeerLink;
import io.embeddedcluster.rocketmq.internal.route.RouteRequests;
import io.embeddedcluster.rocketmq.internal.route.RouteTable;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One run of a name server. */
public final class NameServerNode implements NodeProgram {

    private final Host host;
    private final RouteTable routes;
    private final Handlers handlers;
    private final Optional<Controller> controller;

    /** Makes a name server that has not started. */
    public NameServerNode(Host host, NodeSetup setup) {
        this.host = host;
        this.routes = new RouteTable(host, setup.config());
        this.handlers = new Handlers(host, setup);
        this.controller = setup.layout().hasController() ? Optional.of(new Controller(host, setup)) : Optional.empty();
        new RouteRequests(routes).addTo(handlers);
    }

    /** {@return the masters that have registered} */
    public Set<NodeName> masters() {
        return routes.masters();
    }

    /** {@return the masters in the route of a topic} */
    public Set<NodeName> mastersOf(String topic) {
        return routes.mastersOf(topic);
    }

    /** {@return the clients that are connected} */
    public Set<String> peers() {
        return handlers.peers();
    }

    /** {@return whether this name server has the controller that elects masters at present} */
    public boolean elects() {
        return controller.filter(Controller::isLeader).isPresent();
    }

    @Override
    public void start() {
        controller.ifPresent(Controller::start);
        host.network().listen(stream -> stream.isInternal() ? new FromBroker(stream) : handlers.accept(stream));
    }

    @Override
    public void shutdown(Runnable done) {
        controller.ifPresent(Controller::shutdown);
        done.run();
    }

    /** The first byte of a broker's link says whether it is for the controller or for the routes. */
    private final class FromBroker implements StreamHandler {

        private final Stream stream;
        private @Nullable StreamHandler next;

        FromBroker(Stream stream) {
            this.stream = stream;
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            if (next == null) {
                next = controller
                        .filter(any -> bytes.get(bytes.position()) == PeerLink.FIRST_BYTE)
                        .map(one -> one.accept(stream))
                        .orElseGet(() -> routes.accept(stream));
            }
            next.onBytes(bytes);
        }

        @Override
        public void onClosed(String reason) {
            if (next != null) {
                next.onClosed(reason);
            }
        }
    }
}
