package io.embeddedcluster;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;

/** Turns the engine's result of a check into a return value or an exception. */
final class Checks {

    private Checks() {}

    static CheckResult ofNodes(Cluster cluster, KafkaEngine engine) {
        engine.requireOpen(NodeCapability.CHECK, "a check");
        CheckResult result;
        try {
            result = engine.check();
        } catch (EngineException e) {
            throw new TestkitException(e.getMessage() + "\n" + cluster.describe(), e);
        }
        if (!result.isValid()) {
            throw new CheckFailedError(result, ClusterDescription.story(cluster, result));
        }
        return result;
    }
}
