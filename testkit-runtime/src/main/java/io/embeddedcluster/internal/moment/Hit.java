package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.hazard.Hazard;
import io.embeddedcluster.internal.hazard.RequestRole;
import io.embeddedcluster.world.Instance;

/**
 * The occurrence at which a fault has come.
 *
 * @param story what has happened, in one sentence
 * @param micros the time on the clock of the world
 * @param nanos the time as {@link System#nanoTime} has it
 * @param isOfTheTest whether the fault loses a write that the test method itself has made
 */
record Hit(Hazard hazard, Occurrence occurrence, String story, long micros, long nanos, boolean isOfTheTest) {

    static Hit now(Hazard hazard, Occurrence occurrence, int call, Moments moments, TestStack test) {
        String story = (hazard.side() == Hazard.Side.BEFORE ? "just before " : "just after ")
                + occurrence.describe(call) + ", "
                + hazard.story()
                        .replace("{node}", occurrence.node())
                        .replace(
                                "{instance}",
                                occurrence.instance().map(Instance::name).orElse(""));
        return new Hit(
                hazard,
                occurrence,
                story,
                moments.members().get(0).engine().journal().nowMicros(),
                System.nanoTime(),
                hazard.traits().contains(Hazard.Trait.LOSES_SILENTLY)
                        && occurrence.instance().isEmpty()
                        && test.callsDirectly(occurrence.member().production().clientPackages()));
    }

    /** {@return whether the fault has come between a request that has changed something and its answer} */
    boolean isAnswerWithheld() {
        return !occurrence.isEffect() && hazard.side() == Hazard.Side.AFTER && occurrence.role() != RequestRole.READS;
    }
}
