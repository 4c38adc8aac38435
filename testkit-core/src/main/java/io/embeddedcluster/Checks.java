package io.embeddedcluster;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.ClusterStateException;

/** Turns the engine's result of a check into a return value or an exception. */
final class Checks {

    private Checks() {}

    /** Closes the engine, and then fails if the test has asked for checks and has not run them. */
    static void close(KafkaEngine engine) {
        try {
            engine.close();
        } catch (IllegalStateException e) {
            throw new ClusterStateException(String.valueOf(e.getMessage()), e);
        }
        engine.effects().unusedChecks().requireNone();
    }

    static CheckResult ofNodes(Cluster cluster, KafkaEngine engine) {
        engine.requireOpen(NodeCapability.CHECK, "a check");
        CheckResult result;
        try {
            result = ClusterParts.of(cluster).active().check(engine::check);
        } catch (EngineException e) {
            throw new ClusterStateException(e.getMessage() + "\n" + cluster.describe(), e);
        }
        if (!result.isValid()) {
            throw new CheckFailedError(result, ClusterDescription.story(cluster, result));
        }
        return result;
    }
}
