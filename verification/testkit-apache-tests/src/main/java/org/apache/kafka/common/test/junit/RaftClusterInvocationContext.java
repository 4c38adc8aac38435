package org.apache.kafka.common.test.junit;

import io.embeddedcluster.apache.EmbeddedInstance;
import java.util.List;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** Has the name of the class that starts the servers for the tests of Kafka's clients, and starts embedded brokers. */
public final class RaftClusterInvocationContext implements TestTemplateInvocationContext {

    private final String name;
    private final ClusterConfig config;
    private final boolean isCombined;

    public RaftClusterInvocationContext(String name, ClusterConfig config, boolean isCombined) {
        this.name = name;
        this.config = config;
        this.isCombined = isCombined;
    }

    @Override
    public String getDisplayName(int index) {
        return name + " [" + index + "]";
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        EmbeddedInstance cluster = new EmbeddedInstance(config);
        ExecutionCondition once = context -> isCombined && config.clusterTypes().contains(Type.KRAFT)
                ? ConditionEvaluationResult.disabled(EmbeddedInstance.REPEATED)
                : ConditionEvaluationResult.enabled("one run for each test");
        BeforeEachCallback start = context -> {
            // Otherwise the test fails if another one, which runs at the same time, starts a thread.
            context.getStore(Namespace.create(context.getUniqueId())).remove("detectThreadLeak");
            if (config.isAutoStart()) {
                cluster.start();
            }
        };
        AfterTestExecutionCallback stop = context -> cluster.stop();
        return List.of(once, start, stop, new ClusterInstanceParameterResolver(cluster));
    }
}
