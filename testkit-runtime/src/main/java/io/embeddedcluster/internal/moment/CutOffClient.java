package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.HeldRequests;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.Instance;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Holds all requests and answers of one client, while the other clients work. The timers of the servers then end its session. A client is an instance, or
 * else all connections with one session or client id, or else one connection.
 */
record CutOffClient(Predicate<EdgeRequest> isOfClient, HeldRequests held) implements RequestRule {

    // Reference faults-by-name#long-faults: `outage-of-client` | the client whose request triggers the fault cannot
    // reach the servers for 90 s, while all other clients go on working. If the testkit has started this copy of your
    // application, the whole copy is cut off. Otherwise all connections with the same session or client id are cut off.
    // If the request has neither, only its own connection is cut off
    static FaultType faultType(Moments moments, ClusterParts member) {
        return FaultType.before(
                        "outage-of-client",
                        5,
                        "this client was cut off from the servers for " + LongFaults.words(LongFaults.ABSENCE),
                        api -> true)
                .with(FaultType.Trait.SPARES_INPUT, FaultType.Trait.LASTS_LONG, FaultType.Trait.NEEDS_NO_REQUEST)
                .does(context -> cutOff(context, moments, member));
    }

    private static void cutOff(FaultContext context, Moments moments, ClusterParts member) {
        String client = nameOf(moments, context.node().name(), context.request());
        HeldRequests held = new HeldRequests();
        Runnable removal = member.engine()
                .edges()
                .install(
                        "a client that is cut off",
                        node -> new CutOffClient(
                                request -> !request.isFromNode()
                                        && nameOf(moments, node, request).equals(client),
                                held));
        try {
            context.sleep(LongFaults.ABSENCE);
        } finally {
            removal.run();
            context.release();
            held.release();
        }
    }

    private static String nameOf(Moments moments, String node, EdgeRequest request) {
        return moments.behind(node, request)
                .map(Instance::name)
                .or(() -> Optional.of("session " + request.session()).filter(any -> request.session() != 0))
                .orElse(request.clientId().isEmpty() ? request.peer() : "id " + request.clientId());
    }

    @Override
    public RequestVerdict onRequest(EdgeRequest request) {
        return isOfClient.test(request) ? new Verdict.Hold(held) : RequestVerdict.PASS;
    }

    @Override
    public AnswerVerdict onAnswer(EdgeRequest request) {
        return isOfClient.test(request) ? new Verdict.Hold(held) : AnswerVerdict.PASS;
    }
}
