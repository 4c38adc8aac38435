package io.embeddedcluster.zeromq.internal.catalog;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.LOSES_SILENTLY;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SUITS_FIRST_CALL;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.catalog.Begun;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.zeromq.internal.engine.ZeroMqEngine;
import io.embeddedcluster.zeromq.internal.wire.ConnectionView;
import io.embeddedcluster.zeromq.internal.wire.LinkNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The faults of a link. TCP never drops or doubles a message in a connection that goes on, so no fault does. */
record SocketFaultTypes(ZeroMqEngine engine, ClusterFaults faults, Supplier<List<ClusterNode>> nodes) {

    // Reference zeromq#faults-by-name: `HANDSHAKE` | `slow-handshake` | new connections need 3 s to open | It waits
    // until the subscription has arrived before it publishes, and does not just sleep for a fixed time
    static final String SLOW_HANDSHAKE = "slow-handshake";
    // Reference zeromq#faults-by-name: a message | `stall-reader` | the receiver reads nothing for 3 s | It sets
    // `XPUB_NODROP` or `ROUTER_MANDATORY`, so that its socket drops no message silently. Or its receiver notices
    // missing messages
    static final String STALL_READER = "stall-reader";
    // Reference zeromq#faults-by-name: a message | `silence` | the open connections pass no more data, and neither
    // socket is notified. After 1 s, a socket that sends gets a reset. A socket that only waits notices nothing | It
    // sends heartbeats
    static final String SILENCE = "silence";
    // Reference zeromq#faults-by-name: a message | `reset-connecting-end` | the socket that has connected gets a reset.
    // For the socket that binds, the connection just falls silent | It sets `ROUTER_HANDOVER`, so that its ROUTER
    // accepts the reconnecting peer
    // Reference zeromq#faults-by-name: a message | `reset-binding-end` | the socket that binds gets a reset. For the
    // socket that has connected, the connection just falls silent | It sends heartbeats
    static final String RESET_CONNECTOR = "reset-connecting-end";
    static final String RESET_BINDER = "reset-binding-end";

    /** By default, these sockets drop a message that they cannot send at once. Other sockets wait. */
    static final Set<String> DROPPING_TYPES = Set.of("PUB", "XPUB", "ROUTER");

    /** TCP needs this time if it loses two packets in a row at the start of a connection. */
    private static final Duration SLOW = Duration.ofSeconds(3);

    /** After this time, an end that sends gets a reset. An end that only waits never learns that its connection has gone. */
    private static final Duration SILENT = Duration.ofSeconds(1);

    // Reference zeromq#faults-by-name: a message | `outage`, `long-outage` | the connections are reset, and the message
    // is lost. The proxy refuses new connections for 5 s, or for 150 s with `long-outage` | It waits for an answer with
    // a timeout, and sends again
    private static final Duration OUTAGE = Duration.ofSeconds(5);

    private static final Predicate<String> HANDSHAKE = FaultType.anyOf(LinkNode.HANDSHAKE);
    private static final Predicate<String> SEND = FaultType.anyOf(LinkNode.SEND);
    private static final Predicate<String> MESSAGE = FaultType.anyOf(EdgeRequest.MESSAGE);
    private static final Predicate<String> ANY_MESSAGE = SEND.or(MESSAGE);

    private static Predicate<EdgeRequest> isFrom(Set<String> types) {
        return message -> message.named("sender").stream().anyMatch(types::contains);
    }

    // Reference zeromq#faults-by-name: Explorations and chaos tests never drop or duplicate single messages, because
    // TCP does not do this on an open connection.
    // Reference zeromq#faults-by-name: With JeroMQ 0.6.0, set the heartbeat time-out below the heartbeat interval.
    // Otherwise the time-out may never fire, and the socket stays on a dead connection for ever. This also happens
    // without the testkit.
    List<FaultType> all() {
        String reset = "{node} reset the connection";
        String open = "an open connection";
        String stalled = "the receiver read nothing for three seconds";
        return List.of(
                slow(FaultType.before(SLOW_HANDSHAKE, 1, "new connections needed three seconds to open", HANDSHAKE))
                        .does(this::keepNewConnectionsWaiting),
                slow(FaultType.before(STALL_READER, 2, stalled, ANY_MESSAGE)).onlyAt(isFrom(DROPPING_TYPES)),
                slow(FaultType.before(STALL_READER, 6, stalled, ANY_MESSAGE)),
                // Reference zeromq#faults-by-name: a message | `lose-request`, `lose-message` | the connection is
                // reset, and the message is lost. `lose-request` hits a `SEND`, and `lose-message` hits a `MESSAGE` |
                // It waits for an answer with a timeout, and sends again
                lost(FaultType.before("lose-request", 2, reset, SEND)),
                // Reference zeromq#faults-by-name: a `SEND` of a REQ or DEALER socket | `lose-answer` | the message
                // arrives, and the connection is then reset | It tolerates a second copy of a request
                lost(FaultType.after("lose-answer", 2, reset, SEND)).onlyAt(isFrom(Set.of("REQ", "DEALER"))),
                lost(FaultType.before("lose-message", 2, reset, MESSAGE)),
                lasting(
                                FaultType.before(
                                        SILENCE,
                                        3,
                                        "the open connections of {node} fell silent, and new connections worked",
                                        ANY_MESSAGE),
                                SILENT,
                                node -> faults.clients().to(node).silence())
                        .scheduledAs(
                                ApplicationFault.SILENCE_CONNECTIONS,
                                open,
                                random -> ofOpenLink(
                                        link -> faults.clients().to(link).silence())),
                lasting(
                                FaultType.before(
                                        RESET_CONNECTOR,
                                        3,
                                        "{node} reset its connections, but the socket that binds did not notice it",
                                        ANY_MESSAGE),
                                SILENT,
                                node -> faults.clients().to(node).resetSender())
                        .scheduledAs(ApplicationFault.RESET_ONE_END, open, this::resetEitherEnd),
                lasting(
                        FaultType.before(
                                RESET_BINDER,
                                5,
                                "{node} reset its connections, but only the socket that binds noticed it",
                                ANY_MESSAGE),
                        SILENT,
                        node -> faults.clients().from(node).resetSender()),
                lasting(
                                FaultType.before(
                                        "outage",
                                        5,
                                        "{node} reset its connections, and refused new connections for five seconds",
                                        ANY_MESSAGE),
                                OUTAGE,
                                node -> faults.outage())
                        .with(FaultType.Trait.NEEDS_NO_REQUEST),
                lasting(
                                FaultType.before(
                                        "long-outage",
                                        5,
                                        "{node} reset its connections, and refused new connections for "
                                                + LongFaults.words(LongFaults.OUTAGE),
                                        ANY_MESSAGE),
                                LongFaults.OUTAGE,
                                node -> faults.outage())
                        .with(FaultType.Trait.LASTS_LONG, FaultType.Trait.HOLDS_TEST));
    }

    private Optional<Begun> resetEitherEnd(RandomGenerator random) {
        return ofOpenLink(link -> (random.nextBoolean()
                        ? faults.clients().to(link)
                        : faults.clients().from(link))
                .resetSender());
    }

    private Optional<Begun> ofOpenLink(Function<ClusterNode, Fault> fault) {
        return nodes.get().stream()
                .filter(link -> engine.connections().stream().anyMatch(ConnectionView::isOpen))
                .findFirst()
                .map(link -> Begun.lasting(link.name(), fault.apply(link)));
    }

    /** A socket with a short limit for its handshake tries again, and must not get through earlier. */
    private void keepNewConnectionsWaiting(FaultContext context) {
        Fault refusal = faults.clients().refusedBy(context.node());
        try (refusal) {
            context.sleep(SLOW);
        }
    }

    private static FaultType slow(FaultType faultType) {
        return faultType.does(context -> context.sleep(SLOW)).with(LEAVES_NO_TRACE, SUITS_FIRST_CALL);
    }

    private static FaultType lost(FaultType faultType) {
        return faultType.decides(new Verdict.Reset()).with(LEAVES_NO_TRACE, LOSES_SILENTLY);
    }

    private static FaultType lasting(FaultType faultType, Duration time, Function<ClusterNode, Fault> injection) {
        return faultType
                .with(LOSES_SILENTLY)
                .does(context -> context.keep(List.of(injection.apply(context.node())), time));
    }
}
