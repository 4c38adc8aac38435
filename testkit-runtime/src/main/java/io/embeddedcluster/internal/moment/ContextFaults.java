package io.embeddedcluster.internal.moment;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemFaults;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Kills and pauses a {@link HostedApplication}. Its clients and the clients of the test look alike to the servers, so all clients lose their connections. */
record ContextFaults(Moments moments, HostedApplication application) {
    /** A client that lives on connects again within this time. */
    private static final Duration RECONNECT_TIME = Duration.ofMillis(1_500);

    private static final Duration RETURN_LIMIT = Duration.ofSeconds(30);
    private static final String KILLED =
            "the listeners and producers of the application context were killed and started again";

    // Reference faults-by-name#faults-of-a-spring-application: at a request, except a read | `kill-context-before`,
    // `kill-context-after` | [the message listeners of the application are killed](spring.md#kills) just before or just
    // after this request, and start again
    // Reference faults-by-name#faults-of-a-spring-application: at a request, except a read | `pause-context` | the
    // application pauses until the servers take it for dead, and then goes on
    /** {@return the faults at the requests to one member} An application with instances gets its kills there. */
    Stream<FaultType> all(ClusterParts member, Predicate<String> requests) {
        SystemFaults system = member.systemFaults();
        Predicate<String> apis = requests.and(api -> member.traffic().role(api) != RequestRole.READS);
        Stream<FaultType> kills = Stream.of(
                        FaultType.after("kill-context-after", 3, KILLED, apis),
                        FaultType.before("kill-context-before", 3, KILLED, apis))
                .map(faultType -> faultType
                        .decides(new Verdict.Drop())
                        .does(this::kill)
                        .onlyAt(any -> moments.applications().isEmpty() && !application.hasEnded()));
        FaultType pause = FaultType.before(
                        "pause-context",
                        6,
                        "the application context stood still until the servers had given it up, and then went on",
                        apis)
                .onlyAt(request -> moments.applications().isEmpty()
                        && system.presence(request).isPresent())
                .does(context -> {
                    system.expire(context.request());
                    // A process that stands still also loses the consumer whose records its transaction handles.
                    system.expireClientsBut(Set.of());
                    context.awaitTakeover();
                });
        return Stream.concat(kills, Stream.of(pause))
                .map(faultType -> faultType.with(FaultType.Trait.SPARES_INPUT, FaultType.Trait.HITS_CONTEXT));
    }

    private void kill(FaultContext context) {
        crash(context, application::kill);
    }

    /** @param end learns whether it may drop unsent records, and returns a function that starts the application again */
    void crash(FaultContext context, Function<Boolean, Runnable> end) {
        int population = moments.population();
        Runnable restart = duringOutage(end);
        try {
            if (moments.population() > 0) {
                Set<String> living = livingClients(context);
                moments.members().forEach(member -> member.systemFaults().expireClientsBut(living));
            }
        } finally {
            restart.run();
        }
        context.await(RETURN_LIMIT, () -> moments.population() >= population);
        context.reportTarget(population == 0 || moments.population() > 0);
    }

    private Runnable duringOutage(Function<Boolean, Runnable> end) {
        List<Fault> outages = members(NodeCapability.LINK_FAULTS)
                .map(member -> member.faults().outage())
                .toList();
        try {
            return end.apply(!moments.callers().hasOpenSendOfTest());
        } finally {
            outages.forEach(Fault::close);
        }
    }

    /** {@return the ids of the clients that connect again, which are not the dead consumers} */
    private Set<String> livingClients(FaultContext context) {
        Set<String> ids = ConcurrentHashMap.newKeySet();
        RequestRule noting = new RequestRule() {
            @Override
            public RequestVerdict onRequest(EdgeRequest request) {
                ids.add(request.clientId());
                return RequestVerdict.PASS;
            }
        };
        List<Runnable> removals = members(NodeCapability.REQUEST_FAULTS)
                .map(member -> member.engine().edges().install("living clients", node -> noting))
                .toList();
        try {
            context.sleep(RECONNECT_TIME);
        } finally {
            removals.forEach(Runnable::run);
        }
        return ids;
    }

    private Stream<ClusterParts> members(NodeCapability needed) {
        return moments.members().stream()
                .filter(member -> member.engine().capabilities().contains(needed));
    }
}
