package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.engine.EngineUnavailableException;
import io.embeddedcluster.rabbitmq.internal.engine.ClusterPlan;
import io.embeddedcluster.rabbitmq.internal.engine.EngineChoice;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import java.util.Map;

/** Starts the engine {@code rabbitmq}. */
public final class RealEngines {

    private RealEngines() {}

    /**
     * Starts real nodes, and returns when they serve clients and have their queues.
     *
     * @param seed of all random numbers; 0 for a random seed
     * @param settings of the run, which can name the program
     */
    public static RabbitEngine start(ClusterPlan plan, long seed, Map<String, String> settings) {
        throw new EngineUnavailableException("this build has no engine " + EngineChoice.REAL);
    }
}
