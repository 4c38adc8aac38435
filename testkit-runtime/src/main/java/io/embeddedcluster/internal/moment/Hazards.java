package io.embeddedcluster.internal.moment;

import static io.embeddedcluster.internal.hazard.Hazard.Trait.LEAVES_NO_TRACE;
import static io.embeddedcluster.internal.hazard.Hazard.Trait.NEEDS_INSTANCE;
import static io.embeddedcluster.internal.hazard.Hazard.Trait.NEEDS_NO_RECONNECT;
import static io.embeddedcluster.internal.hazard.Hazard.Trait.SPARES_INPUT;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.hazard.Hazard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the hazards of a world: those that every system has, and those of its systems. A hazard of a system replaces a common hazard of the same name. */
final class Hazards {

    private static final Duration LATE = Duration.ofMillis(500);

    /** Longer than the timeouts and the retries that applications usually set for one call. */
    private static final Duration VERY_LATE = Duration.ofSeconds(5);

    private static final Predicate<String> EFFECTS = Hazard.EFFECT::equals;
    private static final Predicate<String> MESSAGES = EdgeRequest.MESSAGE::equals;
    private static final Predicate<String> REQUESTS = EFFECTS.or(MESSAGES).negate();

    private Hazards() {}

    /** {@return the hazards at the requests to one member} */
    static List<Hazard> ofRequests(ClusterParts member) {
        Set<Capability> capabilities = member.engine().capabilities();
        if (!capabilities.contains(NodeCapability.REQUEST_FAULTS)) {
            return List.of();
        }
        Stream<Hazard> common = member.production().hasServers()
                ? Stream.of(
                                ofConnections(),
                                ofInstances(REQUESTS, 3, Optional.of(new Verdict.Drop())),
                                ofServers(member))
                        .flatMap(some -> some)
                : ofInstances(REQUESTS, 3, Optional.of(new Verdict.Reset()));
        return Stream.concat(member.production().hazards().stream(), common).toList();
    }

    /** {@return the hazards at an effect, in a world with these members} If instances can listen, a second instance would find its port taken. */
    static List<Hazard> ofEffects(List<ClusterParts> members) {
        boolean canAdd = members.stream().allMatch(member -> member.production().hasServers());
        return Stream.of(
                        ofInstances(EFFECTS, 1, Optional.empty()),
                        Stream.of(
                                Hazard.after("add-instance", 4, "another instance started", EFFECTS)
                                        .with(NEEDS_INSTANCE, NEEDS_NO_RECONNECT)
                                        .does(scene -> {
                                            scene.release();
                                            scene.instance().application().addInstance();
                                        }),
                                Hazard.after(
                                                "restart-instance",
                                                4,
                                                "{instance} was shut down and started again",
                                                EFFECTS)
                                        .with(NEEDS_INSTANCE, NEEDS_NO_RECONNECT)
                                        .does(scene -> {
                                            scene.release();
                                            scene.instance().shutdown();
                                            scene.instance().start();
                                        })),
                        members.stream().flatMap(member -> member.production().hazards().stream()))
                .flatMap(some -> some)
                .filter(hazard -> hazard.apis().test(Hazard.EFFECT)
                        && (canAdd || !hazard.name().equals("add-instance")))
                .toList();
    }

    private static Stream<Hazard> ofConnections() {
        return Stream.of(
                Hazard.after("lose-answer", 2, "the answer of {node} was lost with its connection", REQUESTS)
                        .decides(new Verdict.Reset())
                        .with(LEAVES_NO_TRACE, SPARES_INPUT),
                Hazard.after("close-after", 4, "{node} closed the connection without an answer", REQUESTS)
                        .decides(new Verdict.Close("a fault"))
                        .with(LEAVES_NO_TRACE, SPARES_INPUT),
                Hazard.before("lose-request", 4, "{node} reset the connection", REQUESTS)
                        .decides(new Verdict.Reset())
                        .with(LEAVES_NO_TRACE, SPARES_INPUT),
                Hazard.before("lose-message", 2, "{node} reset the connection", MESSAGES)
                        .decides(new Verdict.Reset())
                        .with(LEAVES_NO_TRACE),
                Hazard.before("late-message", 5, "{node} stood still for half a second", MESSAGES)
                        .does(scene -> scene.sleep(LATE))
                        .with(LEAVES_NO_TRACE),
                Hazard.after("late-answer", 7, "{node} answered half a second late", REQUESTS)
                        .does(scene -> scene.sleep(LATE))
                        .with(LEAVES_NO_TRACE, SPARES_INPUT),
                Hazard.after("very-late-answer", 6, "{node} did not answer within five seconds", REQUESTS)
                        .does(scene -> scene.sleepWhileConnected(VERY_LATE))
                        .with(LEAVES_NO_TRACE, SPARES_INPUT));
    }

    /** @param ofKill for a request, which must not go on when its instance is dead */
    private static Stream<Hazard> ofInstances(Predicate<String> apis, int rank, Optional<Verdict> ofKill) {
        String killed = "{instance} was killed";
        String paused = "{instance} stood still until the servers had given it up, and then went on";
        Stream<Hazard> kills = Stream.of(
                        Hazard.before("kill-instance-before", rank, killed, apis),
                        Hazard.after("kill-instance-after", rank, killed, apis))
                .map(hazard -> ofKill.map(hazard::decides)
                        .orElse(hazard)
                        .with(NEEDS_INSTANCE, NEEDS_NO_RECONNECT)
                        .does(scene -> {
                            scene.instance().kill();
                            scene.release();
                            scene.instance().start();
                        }));
        Stream<Hazard> pauses = Stream.of(
                        Hazard.before("pause-instance-before", rank + 1, paused, apis),
                        Hazard.after("pause-instance-after", rank + 4, paused, apis))
                .map(hazard -> hazard.with(NEEDS_INSTANCE).does(scene -> {
                    scene.instance().pause();
                    scene.awaitTakeover();
                    scene.instance().resume();
                }));
        return Stream.concat(kills, pauses);
    }

    private static Stream<Hazard> ofServers(ClusterParts member) {
        Hazard outage = Hazard.before("outage", 5, "no node was reachable for five seconds", REQUESTS)
                .decides(new Verdict.Drop())
                .with(SPARES_INPUT)
                .does(scene -> {
                    Fault refusal = member.faults().outage();
                    try (refusal) {
                        scene.sleep(VERY_LATE);
                    }
                });
        Hazard restart = Hazard.after("restart-server", 5, "{node} was killed and started again", REQUESTS)
                .decides(new Verdict.Drop())
                .with(SPARES_INPUT)
                .does(scene -> {
                    scene.node().kill();
                    scene.node().start();
                });
        return member.engine().capabilities().containsAll(List.of(NodeCapability.KILL, NodeCapability.RESTART))
                ? Stream.of(outage, restart)
                : Stream.of(outage);
    }
}
