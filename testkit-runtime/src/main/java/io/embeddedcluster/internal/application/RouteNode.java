package io.embeddedcluster.internal.application;

import io.embeddedcluster.internal.catalog.ClientAddresses;
import io.embeddedcluster.internal.edge.RelayedPorts;
import io.embeddedcluster.internal.engine.live.ForwardingHandler;
import io.embeddedcluster.internal.engine.live.JoinedStreams;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes connections on to the nodes, and replaces the addresses in their responses. So the clients of an instance, or of a link between two
 * clusters, never learn another way. The clients of an earlier start of an instance still know its ports, and get a reset there.
 *
 * @param whenOpened gets the name of a node and the peer that this node sees, and returns the action for the end of the connection
 */
public record RouteNode(Host host, List<Route> routes, BiFunction<String, String, Runnable> whenOpened)
        implements NodeProgram {

    @Override
    public void start() {
        host.network().listen(this::accept);
    }

    @Override
    public void shutdown(Runnable done) {
        done.run();
    }

    private StreamHandler accept(Stream client) {
        Optional<Route> way = routes.stream()
                .filter(route -> client.localAddress().endsWith(":" + route.port()))
                .findFirst();
        if (way.isEmpty()) {
            client.reset();
            return new Refused();
        }
        return new Connection(client, way.get()).join();
    }

    private record Refused() implements StreamHandler {
        @Override
        public void onBytes(ByteBuffer bytes) {}

        @Override
        public void onClosed(String reason) {}
    }

    private final class Connection {
        private final Stream client;
        private final Route route;
        private final Optional<Translator> translator;
        private @Nullable Stream server;
        private Runnable forgetting = () -> {};

        Connection(Stream client, Route route) {
            this.client = client;
            this.route = route;
            ClientAddresses addresses = route.member().addresses();
            this.translator = addresses.hasTls()
                    ? Optional.empty()
                    : addresses.translator(route.node().name(), Route.portsOf(routes));
        }

        StreamHandler join() {
            String address = route.node().address();
            int colon = address.lastIndexOf(':');
            return new End(
                    JoinedStreams.join(client, far -> {
                        Stream opened = host.network()
                                .connect(
                                        address.substring(0, colon),
                                        Integer.parseInt(address.substring(colon + 1)),
                                        new End(far, translator.map(known -> known::fromUpstream)));
                        server = opened;
                        return opened;
                    }),
                    translator.map(known -> known::fromClient));
        }

        private final class End extends ForwardingHandler {
            private final Optional<Function<ByteBuffer, List<ByteBuffer>>> translation;

            End(StreamHandler next, Optional<Function<ByteBuffer, List<ByteBuffer>>> translation) {
                super(next);
                this.translation = translation;
            }

            @Override
            public void onOpen() {
                String address = Objects.requireNonNull(server).localAddress();
                List<Runnable> removals = List.of(
                        whenOpened.apply(route.node().name(), "client " + address),
                        RelayedPorts.add(HostPort.portOf(address), HostPort.portOf(client.peer())));
                forgetting = () -> removals.forEach(Runnable::run);
                super.onOpen();
            }

            @Override
            public void onBytes(ByteBuffer bytes) {
                List<ByteBuffer> pieces;
                try {
                    pieces = translation.map(known -> known.apply(bytes)).orElse(List.of(bytes));
                } catch (RuntimeException malformed) {
                    host.journal()
                            .record("connection-reset", "peer=" + route.node().name() + " reason=" + malformed);
                    client.reset();
                    onFailed("the data is malformed");
                    return;
                }
                pieces.forEach(super::onBytes);
            }

            @Override
            protected void whenEnded(Runnable passing) {
                forgetting.run();
                passing.run();
            }
        }
    }
}
