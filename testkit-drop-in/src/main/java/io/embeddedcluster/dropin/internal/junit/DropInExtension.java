package io.embeddedcluster.dropin.internal.junit;

import io.embeddedcluster.dropin.internal.docker.ContainerFields;
import io.embeddedcluster.dropin.internal.docker.SkipWithoutDocker;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.dropin.internal.spring.GlobalBroker;
import io.embeddedcluster.dropin.internal.spring.PlainEmbeddedKafka;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.config.SettingNames;
import io.embeddedcluster.internal.junit.ClusterDeclaration;
import io.embeddedcluster.internal.junit.ParallelTests;
import io.embeddedcluster.internal.junit.StoredResource;
import io.embeddedcluster.internal.junit.TestWorlds;
import java.lang.reflect.Method;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** The part of this module that must see each class and each test. JUnit loads this class as a service, before the extensions that a class names. */
public final class DropInExtension
        implements ExecutionCondition,
                BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                InvocationInterceptor,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(DropInExtension.class);

    private final boolean isOn = Settings.isOn();
    private final boolean hasTestcontainers = DropInListener.hasTestcontainers();
    private final boolean hasSpringKafka = Settings.has("org.springframework.kafka.test.context.EmbeddedKafka");

    /** Called by JUnit. A worker of an exploration has no listeners. */
    public DropInExtension() {
        DropInListener.install();
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (isOn && hasSpringKafka && context.getTestMethod().isEmpty()) {
            PlainEmbeddedKafka.prepare(context);
        }
        Optional<String> reason = isOn && hasTestcontainers ? SkipWithoutDocker.reason(context) : Optional.empty();
        return reason.map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("the test needs no Docker"));
    }

    /** JUnit closes the oldest resource last, so the containers of the class have stopped by then. */
    @Override
    public void beforeAll(ExtensionContext context) {
        SettingNames.check();
        context.getStore(NAMESPACE).put(context.getUniqueId(), new StoredResource(Served::requireNoDefect));
        if (isOn) {
            ParallelTests.mayUseUndeclaredServers(context);
        }
        dropIgnoredWaits(context);
        renewGlobalBroker(context);
    }

    /** Each run of an exploration needs empty brokers. */
    private static void renewGlobalBroker(ExtensionContext context) {
        if (Bridge.undeclaredRun().isPresent() && GlobalBrokerSwitch.isOn(context::getConfigurationParameter)) {
            ClusterDeclaration.outermostClass(context)
                    .getStore(NAMESPACE)
                    .getOrComputeIfAbsent(
                            GlobalBrokerSwitch.NAME,
                            _ -> new StoredResource(GlobalBroker.start(context::getConfigurationParameter)::run));
        }
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<Void> method, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        runForClass(method, context);
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<Void> method, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        runForClass(method, context);
    }

    /** A container can outlive the class, but the faults of the class must not. */
    private static void runForClass(Invocation<Void> method, ExtensionContext context) throws Throwable {
        Runnable endOfFaults = Served.setUpBegins();
        try {
            ParallelTests.runInTurn(method, context);
        } finally {
            Served.setUpEnds();
            ClusterDeclaration.outermostClass(context)
                    .getStore(NAMESPACE)
                    .put(new Object(), new StoredResource(endOfFaults::run));
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        boolean declaresCluster = !TestWorlds.declarations(context).isEmpty();
        if (!declaresCluster) { // Otherwise the extension of the annotation takes one turn for all servers.
            ParallelTests.awaitTurn(context);
        }
        Served.testBegins(declaresCluster);
        dropIgnoredWaits(context);
    }

    private void dropIgnoredWaits(ExtensionContext context) {
        if (isOn && hasTestcontainers) {
            new ContainerFields(context).dropIgnoredWaits();
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Optional<AssertionError> unfired = Served.testEnds();
        if (unfired.isPresent() && context.getExecutionException().isEmpty()) {
            throw unfired.get();
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw isOn && hasTestcontainers ? SkipWithoutDocker.insteadOf(failure, context) : failure;
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        handleTestExecutionException(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        handleTestExecutionException(context, failure);
    }
}
