package io.embeddedcluster.support;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.world.RunningCluster;

/** The check of a cluster, for a place that does not know whether the test has sent a message. */
public final class Promises {

    private Promises() {}

    /** As {@link RunningCluster#check}, but an idle cluster passes. */
    public static CheckResult checkEvenIfIdle(RunningCluster cluster) {
        try {
            return cluster.check();
        } catch (NothingComparedException nothing) {
            return nothing.asResult();
        }
    }
}
