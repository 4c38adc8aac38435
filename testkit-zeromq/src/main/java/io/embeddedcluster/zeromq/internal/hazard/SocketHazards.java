package io.embeddedcluster.zeromq.internal.hazard;

import static io.embeddedcluster.internal.hazard.Hazard.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.hazard.Hazard.Trait.LOSES_SILENTLY;
import static io.embeddedcluster.internal.hazard.Hazard.Trait.SUITS_FIRST_CALL;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.Scene;
import io.embeddedcluster.zeromq.internal.wire.LinkNode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The hazards of a link. TCP never drops or doubles a message in a connection that goes on, so no hazard does. */
record SocketHazards(ClusterFaults faults) {

    static final String SLOW_HANDSHAKE = "slow-handshake";
    static final String STALL_READER = "stall-reader";
    static final String SILENCE = "silence";
    static final String RESET_CONNECTOR = "reset-connecting-end";
    static final String RESET_BINDER = "reset-binding-end";

    /** By default, these sockets drop a message that they cannot send at once. Other sockets wait. */
    static final Set<String> DROPPING_TYPES = Set.of("PUB", "XPUB", "ROUTER");

    /** TCP needs this time if it loses two packets in a row at the start of a connection. */
    private static final Duration SLOW = Duration.ofSeconds(3);

    /** After this time, an end that sends gets a reset. An end that only waits never learns that its connection has gone. */
    private static final Duration SILENT = Duration.ofSeconds(1);

    private static final Duration OUTAGE = Duration.ofSeconds(5);

    private static final Predicate<String> HANDSHAKE = Hazard.anyOf(LinkNode.HANDSHAKE);
    private static final Predicate<String> SEND = Hazard.anyOf(LinkNode.SEND);
    private static final Predicate<String> MESSAGE = Hazard.anyOf(EdgeRequest.MESSAGE);
    private static final Predicate<String> ANY_MESSAGE = SEND.or(MESSAGE);

    private static Predicate<EdgeRequest> isFrom(Set<String> types) {
        return message -> message.named("sender").stream().anyMatch(types::contains);
    }

    List<Hazard> all() {
        String reset = "{node} reset the connection";
        String stalled = "the receiver read nothing for three seconds";
        return List.of(
                slow(Hazard.before(SLOW_HANDSHAKE, 1, "new connections needed three seconds to open", HANDSHAKE))
                        .does(this::keepNewConnectionsWaiting),
                slow(Hazard.before(STALL_READER, 2, stalled, ANY_MESSAGE)).onlyAt(isFrom(DROPPING_TYPES)),
                slow(Hazard.before(STALL_READER, 6, stalled, ANY_MESSAGE)),
                lost(Hazard.before("lose-request", 2, reset, SEND)),
                lost(Hazard.after("lose-answer", 2, reset, SEND)).onlyAt(isFrom(Set.of("REQ", "DEALER"))),
                lost(Hazard.before("lose-message", 2, reset, MESSAGE)),
                lasting(
                        Hazard.before(
                                SILENCE,
                                3,
                                "the open connections of {node} fell silent, and new connections worked",
                                ANY_MESSAGE),
                        SILENT,
                        node -> faults.clients().to(node).silence()),
                lasting(
                        Hazard.before(
                                RESET_CONNECTOR,
                                3,
                                "{node} reset its connections, but the socket that binds did not notice it",
                                ANY_MESSAGE),
                        SILENT,
                        node -> faults.clients().to(node).resetSender()),
                lasting(
                        Hazard.before(
                                RESET_BINDER,
                                5,
                                "{node} reset its connections, but only the socket that binds noticed it",
                                ANY_MESSAGE),
                        SILENT,
                        node -> faults.clients().from(node).resetSender()),
                lasting(
                        Hazard.before(
                                "outage",
                                5,
                                "{node} reset its connections, and refused new connections for five seconds",
                                ANY_MESSAGE),
                        OUTAGE,
                        node -> faults.outage()));
    }

    /** A socket with a short limit for its handshake tries again, and must not get through earlier. */
    private void keepNewConnectionsWaiting(Scene scene) {
        Fault refusal = faults.clients().refusedBy(scene.node());
        try (refusal) {
            scene.sleep(SLOW);
        }
    }

    private static Hazard slow(Hazard hazard) {
        return hazard.does(scene -> scene.sleep(SLOW)).with(LEAVES_NO_TRACE, SUITS_FIRST_CALL);
    }

    private static Hazard lost(Hazard hazard) {
        return hazard.decides(new Verdict.Reset()).with(LEAVES_NO_TRACE, LOSES_SILENTLY);
    }

    private static Hazard lasting(Hazard hazard, Duration time, Function<ClusterNode, Fault> injection) {
        return hazard.with(LOSES_SILENTLY).does(scene -> {
            Fault fault = injection.apply(scene.node());
            try (fault) {
                scene.release();
                scene.sleep(time);
            }
        });
    }
}
