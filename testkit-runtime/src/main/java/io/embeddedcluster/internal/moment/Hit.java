package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.world.Instance;

/**
 * The occurrence at which a fault has come.
 *
 * @param story what has happened, in one sentence
 * @param micros the time on the clock of the world
 * @param nanos the time as {@link System#nanoTime} has it
 * @param isOfTheTest whether the fault loses a write that the test method itself has made
 */
record Hit(FaultType faultType, Occurrence occurrence, String story, long micros, long nanos, boolean isOfTheTest) {

    static Hit now(FaultType faultType, Occurrence occurrence, int call, Moments moments, TestStack test) {
        String story = (faultType.side() == FaultType.Side.BEFORE ? "just before " : "just after ")
                + occurrence.describe(call) + ", "
                + faultType.story()
                        .replace("{node}", occurrence.node())
                        .replace(
                                "{instance}",
                                occurrence.instance().map(Instance::name).orElse(""));
        return new Hit(
                faultType,
                occurrence,
                story,
                moments.members().get(0).engine().journal().nowMicros(),
                System.nanoTime(),
                faultType.traits().contains(FaultType.Trait.LOSES_SILENTLY)
                        && occurrence.instance().isEmpty()
                        && test.callsDirectly(occurrence.member().adapter().clientPackages()));
    }

    /** {@return whether the fault has come between a request that has changed something and its answer} */
    boolean isAnswerWithheld() {
        return !occurrence.isEffect() && faultType.side() == FaultType.Side.AFTER && occurrence.role() != RequestRole.READS;
    }
}
