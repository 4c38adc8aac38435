package io.embeddedcluster.corpus;

import io.embeddedcluster.internal.junit.chaos.ChaosSettings;
import io.embeddedcluster.internal.junit.chaos.ChaosTemplate;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** Runs an entry as a default {@code @ChaosTest} without shrinking, if the configuration parameter {@value #SWITCH} is set. */
final class DefaultChaos implements TestTemplateInvocationContextProvider, ExecutionCondition {

    static final String SWITCH = "corpus.chaos";

    private static final ChaosTemplate TEMPLATE = new ChaosTemplate() {
        @Override
        protected ChaosSettings settings(Method test) {
            return new ChaosSettings(10, List.of(), List.of(), 300, 0, 0);
        }
    };

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return context.getConfigurationParameter(SWITCH).isPresent();
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        return TEMPLATE.provideTestTemplateInvocationContexts(context);
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return supportsTestTemplate(context) && context.getDisplayName().startsWith("without faults")
                ? ConditionEvaluationResult.disabled("the entry runs as a chaos test instead")
                : ConditionEvaluationResult.enabled("any other run");
    }
}
