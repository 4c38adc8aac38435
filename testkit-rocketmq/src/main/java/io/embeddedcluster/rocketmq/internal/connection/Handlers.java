package io.embeddedcluster.rocketmq.internal.connection;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.internal.observer.NodeObserver;
import io.embeddedcluster.rocketmq.internal.config.NodeSetup;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The handlers of one node, by the code of their request. */
public final class Handlers {

    private static final Log LOG = Log.of(Handlers.class);

    final Host host;
    final NodeObserver observer;
    private final Map<RequestCode, Consumer<Exchange>> byCode = new EnumMap<>(RequestCode.class);
    private final Set<String> warnings = new TreeSet<>();
    private final Set<String> peers = new TreeSet<>();

    /** Makes a table without handlers. */
    public Handlers(Host host, NodeSetup setup) {
        this.host = host;
        this.observer = new NodeObserver(host, List.of(setup.observer()));
    }

    /** Adds a handler that answers now or later. It may throw {@link RequestException} instead. */
    public void on(RequestCode code, Consumer<Exchange> handler) {
        if (byCode.putIfAbsent(code, handler) != null) {
            throw new IllegalStateException(code + " has a handler already");
        }
    }

    /** Adds a handler that turns a request into its response at once. It may throw {@link RequestException} instead. */
    public void answer(RequestCode code, UnaryOperator<Frame> handler) {
        on(code, exchange -> exchange.answer(handler.apply(exchange.request())));
    }

    /** {@return the handler for the stream of a new client} */
    public StreamHandler accept(Stream stream) {
        Client client = new Client(this, stream);
        peers.add(client.peer());
        client.whenEnded(() -> peers.remove(client.peer()));
        return client;
    }

    /** {@return the clients that are connected, as the journal names them} */
    public Set<String> peers() {
        return Set.copyOf(peers);
    }

    // Reference rocketmq#brokers-and-routes: an overloaded broker | answers `SYSTEM_BUSY` | answers late
    void serve(Exchange exchange) {
        try {

            byCode.getOrDefault(RequestCode.of(exchange.request().code()), this::refuse)
                    .accept(exchange);
        } catch (RequestException refusal) {
            exchange.answer(refusal.response());
        }
    }

    // Reference rocketmq#mqadmin: If a node refuses a command, `mqadmin` may show only an empty result. To make the
    // refusal visible, the node logs a warning.
    /** Refuses a request. A client can turn a refusal into an empty result, so the log names each kind of refused request. */
    public void refuse(Exchange exchange) {
        int code = exchange.request().code();
        Optional<String> advice = Unsupported.adviceOnRequest(code);
        warnOnce(advice.orElse(
                "the testkit does not serve request type " + code + "; do not trust an empty result of this call"));
        host.journal().record("request-refused", "peer=" + exchange.client().peer() + " code=" + code);
        exchange.answer(Frame.response(ResponseCode.REQUEST_CODE_NOT_SUPPORTED)
                .withRemark(" request type " + code + " not supported"
                        + advice.map(text -> ": " + text).orElse("")));
    }

    /** Clients hide many errors in a log file of their own, so the log of the test gets the advice, too. */
    void warnOnce(String advice) {
        if (warnings.add(advice)) {
            LOG.warn("{} refuses a client: {}", host.name(), advice);
        }
    }
}
