package io.embeddedcluster.apache;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the tests that {@code reasons.txt} names. JUnit finds this extension by its service file. */
public final class SkippedTests implements ExecutionCondition {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return context.getTestMethod()
                .map(method -> TestName.of(
                        context.getRequiredTestClass().getName(), method.getName(), context.getDisplayName()))
                .flatMap(test -> KnownReason.of(test, true))
                .map(reason -> ConditionEvaluationResult.disabled(reason.text()))
                .orElse(ConditionEvaluationResult.enabled("not in reasons.txt"));
    }
}
