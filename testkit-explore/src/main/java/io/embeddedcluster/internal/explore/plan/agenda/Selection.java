package io.embeddedcluster.internal.explore.plan.agenda;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Plan;
import io.embeddedcluster.internal.explore.plan.Timing;
import io.embeddedcluster.internal.explore.plan.count.LaterMoments;
import io.embeddedcluster.internal.explore.plan.count.MomentCounts.Moment;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.moment.ArmedFault;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cases of a plan that the settings want.
 *
 * @param sparesSetUp whether the test has stores that the testkit does not restore. A setup that a fault ends half-way would let the cleanup put
 *     back what the setup has never saved
 * @param moments of the test method
 */
public record Selection(ExplorationSpec spec, Plan whole, Timing timing, boolean sparesSetUp, List<Moment> moments) {

    /** {@return the wanted part of the plan} */
    public Plan plan() {
        return new Plan(whole.cases(), spec.endsWithPlan() ? List.of() : whole.further())
                .only(planned -> isHarmless(planned) && isWantedInShard(planned));
    }

    /** {@return whether the search may add this case with a second fault} */
    public boolean wantsPair(Case pair, LaterMoments.SecondFault second) {
        return timing.allows(second)
                && ((second.isPromising() && pair.lateInput().isEmpty()) || !spec.endsWithPlan())
                && isWanted(pair);
    }

    /** {@return the wanted part of {@link Plan#spared}} */
    public Stream<Case> spared(Baselines baselines) {
        return Plan.spared(baselines, timing).stream().filter(this::isWantedInShard);
    }

    /** {@return the faults that have no chance, with the reason} */
    public Optional<String> untriedKind() {
        return Optional.of(
                        "faults before the test method, because the test has stores that the testkit does not restore")
                .filter(any -> !whole.all().allMatch(this::isHarmless));
    }

    /** {@return one sentence with the faults that would apply, and that the user has not asked for} */
    public Optional<String> remarkOnUnrequestedFaults() {
        List<String> names = FaultType.ON_REQUEST.stream()
                .filter(name -> whole.all()
                        .anyMatch(planned -> planned.faults().equals(name) && lacksRequest(planned.lastAim())))
                .toList();
        return Optional.of("To add faults that only some deployments have, set " + ExplorationSpec.ALSO + "="
                        + String.join(",", names) + ".")
                .filter(any -> !names.isEmpty());
    }

    /** {@return a sentence with the names that the user leaves out, and that this test does not have} */
    public Optional<String> remarkOnIdleExceptions() {
        List<String> idle = spec.exceptAnywhere().stream()
                .filter(name -> whole.all().noneMatch(planned -> Plan.isNamed(planned, name)))
                .toList();
        return Optional.of("This test has no fault or moment for these names of " + ExplorationSpec.EXCEPT + ": "
                        + String.join(", ", idle) + ".")
                .filter(any -> !idle.isEmpty());
    }

    // Reference exploration#your-own-stores: If a test uses one of your own stores, faults come only during the test
    // method. The reason is that `@BeforeEach` may save a value of the store, which `@AfterEach` puts back. If a fault
    // broke the saving, `@AfterEach` would put a wrong value back.
    private boolean isHarmless(Case planned) {
        return !sparesSetUp || !planned.isInSetUp();
    }

    private boolean isWantedInShard(Case planned) {
        return spec.shard().has(planned) && isWanted(planned);
    }

    private boolean lacksRequest(ArmedFault.Aim aim) {
        return FaultType.ON_REQUEST.contains(aim.fault())
                && !spec.also().contains(aim.fault())
                && moments.stream()
                        .filter(moment -> moment.name().equals(aim.moment()))
                        .flatMap(moment -> moment.faultTypes().stream())
                        .noneMatch(type -> type.name().equals(aim.fault()) && type.suitsSetUp());
    }

    private boolean isWanted(Case planned) {
        return spec.caseNames().test(planned.name())
                && planned.aims().stream().noneMatch(this::lacksRequest)
                && Stream.concat(spec.except().stream(), spec.exceptAnywhere().stream())
                        .noneMatch(name -> Plan.isNamed(planned, name));
    }
}
