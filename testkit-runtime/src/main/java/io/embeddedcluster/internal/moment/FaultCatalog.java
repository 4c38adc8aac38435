package io.embeddedcluster.internal.moment;

import static io.embeddedcluster.internal.catalog.FaultType.Trait.AT_OTHER_SYSTEMS;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_INSTANCE;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_RECONNECT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.NEEDS_NO_REQUEST;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SPARES_INPUT;
import static io.embeddedcluster.internal.catalog.FaultType.Trait.SUITS_START;

import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the faults of a world: those that every system has, and those of its systems. A fault of a system replaces a common fault of the same name. */
public final class FaultCatalog {

    private static final Duration LATE = Duration.ofMillis(500);

    /** Longer than the timeouts and the retries that applications usually set for one call. */
    private static final Duration VERY_LATE = Duration.ofSeconds(5);

    /** The next start of a killed instance meets its old sessions and locks for this time. */
    private static final Duration UNNOTICED = Duration.ofSeconds(2);

    private static final Predicate<String> EFFECTS = FaultType.EFFECT::equals;
    private static final Predicate<String> MESSAGES = EdgeRequest.MESSAGE::equals;
    private static final Predicate<String> REQUESTS = EFFECTS.or(MESSAGES).negate();

    private FaultCatalog() {}

    // Reference faults-by-name#faults-of-requests-and-servers: If your test runs on real RabbitMQ nodes, you can use
    // the faults of this page, except `lose-leader-for-long`. You cannot use [the faults specific to
    // RabbitMQ](rabbitmq.md#faults-by-name) there. On real Kafka brokers, you cannot use the fault `end-locks`, which
    // takes records away from a member of a share group.
    /** {@return the faults at the requests to one member} */
    static List<FaultType> ofRequests(Moments moments, ClusterParts member) {
        Set<Capability> capabilities = member.engine().capabilities();
        if (!capabilities.contains(NodeCapability.REQUEST_FAULTS)) {
            return List.of();
        }
        Stream<FaultType> common = member.systemFaults().hasServers()
                ? Stream.of(
                                ofConnections(),
                                LateRequest.all(moments, member.traffic()),
                                ofOtherSystems(moments, member),
                                Stream.of(
                                        CutOffClient.faultType(moments, member),
                                        StalledThread.atServer(moments, member.traffic())),
                                new WorldOutages(moments).ofRequests(member, REQUESTS),
                                ofInstances(REQUESTS, 3, Optional.of(new Verdict.Drop())),
                                moments.killableContext().stream()
                                        .flatMap(application ->
                                                new ContextFaults(moments, application).all(member, REQUESTS)),
                                moments.deployments().stream().flatMap(context -> context.all(member.traffic())),
                                member.target().commonFaultTypes())
                        .flatMap(some -> some)
                : ofInstances(REQUESTS, 3, Optional.of(new Verdict.Reset()));
        return Stream.concat(
                        member.systemFaults().faultTypes().stream()
                                .filter(faultType -> !faultType.has(AT_OTHER_SYSTEMS)),
                        common)
                .toList();
    }

    /** {@return the faults with which the other members give the application up, while it writes to this member or calls this stub} */
    private static Stream<FaultType> ofOtherSystems(Moments moments, ClusterParts member) {
        return moments.members().stream()
                .filter(other -> !other.equals(member))
                .flatMap(other -> other.systemFaults().faultTypes().stream())
                .filter(faultType -> faultType.has(AT_OTHER_SYSTEMS))
                .map(faultType -> faultType
                        .onlyAt(request -> member.engine().isStub()
                                || member.traffic().role(request.api()).isWrite())
                        .with(SPARES_INPUT));
    }

    // Reference faults-by-name#faults-of-instances: at an effect | `add-instance` | one more instance of the
    // application starts. If the effect comes from a Kafka consumer, the testkit pauses this consumer in the middle of
    // its work, until it has learned that the new instance joins its group
    // Reference faults-by-name#faults-of-instances: at an effect | `restart-instance` | the instance shuts down
    // normally, and starts again
    // Reference faults-by-name#faults-of-instances: at an effect | `add-instances` | one more instance starts, works,
    // and shuts down. This happens twice in a row
    // Reference faults-by-name#faults-of-instances: at an effect | `restart-instances` | all instances shut down
    // normally and start again, one after the other
    // Reference faults-by-name#faults-of-instances: A test with ZeroMQ cannot use `add-instance` or `add-instances`,
    // because only one socket can bind a port.
    /** {@return the faults at an effect, and at the start of an application} If instances can listen, a second instance would find its port taken. */
    static List<FaultType> ofEffects(Moments moments) {
        List<ClusterParts> members = moments.members();
        boolean canAdd =
                members.stream().allMatch(member -> member.systemFaults().hasServers());
        return Stream.of(
                        ofInstances(EFFECTS, 1, Optional.empty()),
                        Stream.of(
                                FaultType.after("add-instance", 4, "another instance started", EFFECTS)
                                        .with(NEEDS_INSTANCE, NEEDS_NO_RECONNECT)
                                        .does(context -> Deployments.addInstance(context, moments)),
                                FaultType.after(
                                                "restart-instance",
                                                4,
                                                "{instance} was shut down and started again",
                                                EFFECTS)
                                        .with(NEEDS_INSTANCE, NEEDS_NO_RECONNECT)
                                        .does(context -> {
                                            context.release();
                                            context.instance().shutdown();
                                            context.instance().start();
                                        })),
                        Deployments.all(moments),
                        Stream.of(StalledThread.onCallingThread(), LateInput.faultType(moments)),
                        members.stream()
                                .flatMap(member -> member.systemFaults().faultTypes().stream())
                                .filter(faultType -> faultType.apis().test(FaultType.EFFECT)),
                        new WorldOutages(moments).withoutRequest().filter(any -> canAdd))
                .flatMap(some -> some)
                .filter(faultType -> canAdd || !faultType.name().startsWith("add-instance"))
                .toList();
    }

    // Reference faults-by-name#faults-of-requests-and-servers: at any request | `lose-request` | the connection is
    // reset before the server has handled the request
    // Reference faults-by-name#faults-of-requests-and-servers: at any request | `lose-answer` | the server handles the
    // request, but the connection is reset before the client gets the answer
    // Reference faults-by-name#faults-of-requests-and-servers: at any request | `close-after` | the server handles the
    // request, and then closes the connection normally, without an answer
    // Reference faults-by-name#faults-of-requests-and-servers: at any request | `late-answer`, `very-late-answer` |
    // `late-answer` delays the answer by 0.5 s, and `very-late-answer` by 5 s. The delay of 5 s ends early if the
    // client closes its connection. This early end works with Kafka, ZooKeeper, Redis, and services behind the
    // testkit's proxy
    // Reference faults-by-name#faults-of-requests-and-servers: when a server delivers a message | `lose-message`,
    // `late-message` | With `lose-message`, the connection is reset, and the client does not get the message. With
    // `late-message`, the message is 0.5 s late
    /** A system without servers, such as ZeroMQ, gets none of these faults, and names its own. */
    private static Stream<FaultType> ofConnections() {
        return Stream.of(
                FaultType.after("lose-answer", 2, "the answer of {node} was lost with its connection", REQUESTS)
                        .decides(new Verdict.Reset())
                        .with(LEAVES_NO_TRACE, SPARES_INPUT, SUITS_START),
                FaultType.after("close-after", 4, "{node} closed the connection without an answer", REQUESTS)
                        .decides(new Verdict.Close("a fault"))
                        .with(LEAVES_NO_TRACE, SPARES_INPUT),
                FaultType.before("lose-request", 4, "{node} reset the connection", REQUESTS)
                        .decides(new Verdict.Reset())
                        .with(LEAVES_NO_TRACE, SPARES_INPUT, SUITS_START),
                FaultType.before("lose-message", 2, "{node} reset the connection", MESSAGES)
                        .decides(new Verdict.Reset())
                        .with(LEAVES_NO_TRACE),
                FaultType.before("late-message", 5, "{node} stood still for half a second", MESSAGES)
                        .does(context -> context.sleep(LATE))
                        .with(LEAVES_NO_TRACE),
                FaultType.after("late-answer", 7, "{node} answered half a second late", REQUESTS)
                        .does(context -> context.sleep(LATE))
                        .with(LEAVES_NO_TRACE, SPARES_INPUT),
                FaultType.after("very-late-answer", 6, "{node} did not answer within five seconds", REQUESTS)
                        .does(context -> context.sleepWhileConnected(VERY_LATE))
                        .with(LEAVES_NO_TRACE, SPARES_INPUT, SUITS_START));
    }

    // Reference faults-by-name#faults-of-instances: at a request or an effect | `kill-instance-before`,
    // `kill-instance-after` | the instance is killed just before or just after this request or effect, and starts again
    // Reference faults-by-name#faults-of-instances: at a request or an effect | `kill-instance-unnoticed` | the
    // instance is killed and starts again. The servers do not notice its death for 2 s, so the new instance meets the
    // sessions and locks of the old instance
    // Reference faults-by-name#faults-of-instances: at a request or an effect | `pause-instance-before`,
    // `pause-instance-after` | the instance pauses just before or just after this request or effect, as in a long
    // garbage collection. It goes on when the other instances have taken over its work
    /** @param ofKill for a request, which must not go on when its instance is dead */
    private static Stream<FaultType> ofInstances(Predicate<String> apis, int rank, Optional<Verdict> ofKill) {
        String killed = "{instance} was killed";
        String paused = "{instance} stood still until the servers had given it up, and then went on";
        Stream<FaultType> kills = Stream.of(
                        FaultType.before("kill-instance-before", rank, killed, apis)
                                .with(NEEDS_NO_REQUEST)
                                .does(FaultCatalog::kill),
                        FaultType.after("kill-instance-after", rank, killed, apis)
                                .with(SUITS_START)
                                .does(FaultCatalog::kill),
                        FaultType.after(
                                        "kill-instance-unnoticed",
                                        rank + 3,
                                        killed + ", and started again before the servers had given it up",
                                        apis)
                                .does(FaultCatalog::killUnnoticed))
                .map(faultType ->
                        ofKill.map(faultType::decides).orElse(faultType).with(NEEDS_INSTANCE, NEEDS_NO_RECONNECT));
        Stream<FaultType> pauses = Stream.of(
                        FaultType.before("pause-instance-before", rank + 1, paused, apis),
                        FaultType.after("pause-instance-after", rank + 4, paused, apis))
                .map(faultType -> faultType.with(NEEDS_INSTANCE).does(context -> {
                    context.instance().pause();
                    context.awaitTakeover();
                    context.instance().resume();
                }));
        return Stream.concat(kills, pauses);
    }

    private static void kill(FaultContext context) {
        context.instance().kill();
        context.release();
        context.instance().start();
    }

    /** A factory can wait for the end of the old session, so this end must not wait for the factory. */
    private static void killUnnoticed(FaultContext context) {
        CompletableFuture<?> expiry =
                ApplicationEngine.killUnnoticed(context.instance(), () -> context.sleep(UNNOTICED));
        try {
            context.release();
            context.instance().start();
        } finally {
            expiry.join();
        }
    }

    /** {@return a function that lists the faults at an occurrence} The clusters must run. */
    public static Function<Occurrence, List<FaultType>> ofOccurrences(Moments moments) {
        moments.lookForDeployments();
        List<FaultType> ofEffects = ofEffects(moments);
        Map<ClusterParts, List<FaultType>> ofRequests = moments.members().stream()
                .collect(Collectors.toMap(member -> member, member -> ofRequests(moments, member)));
        return occurrence -> occurrence
                .suitable(occurrence.hasNode() ? ofRequests.getOrDefault(occurrence.member(), List.of()) : ofEffects)
                .toList();
    }
}
