package io.embeddedcluster.junit5.internal.service;

import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.junit5.EmbeddedCluster;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Explains why JUnit has no {@code ParameterResolver} for a parameter that our extension fills. The test lacks {@link
 * EmbeddedCluster}, so JUnit does not know the extension.
 *
 * <p>The exception itself cannot contain the explanation, because JUnit reports a result to the build tool before it calls other
 * listeners. This listener uses the JDK's logging, as JUnit does, because that prints without any configuration.
 */
public final class ForgottenCluster implements TestExecutionListener {

    private static final String OF_JUNIT = "No ParameterResolver registered for parameter [";

    private static final Logger LOGGER = Logger.getLogger(ForgottenCluster.class.getName());

    /** Called by JUnit's launcher. */
    public ForgottenCluster() {}

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        result.getThrowable()
                .map(failure -> String.valueOf(failure.getMessage()))
                .filter(message -> message.startsWith(OF_JUNIT))
                .map(message -> message.substring(OF_JUNIT.length(), message.indexOf(']')))
                .filter(ForgottenCluster::isOfCluster)
                .ifPresent(
                        parameter -> LOGGER.warning(test.getDisplayName() + ": there is no cluster for the parameter "
                                + parameter + " (expected: @EmbeddedCluster on the class or the method)"));
    }

    /** {@return whether the parameter, as Java prints it, has a type that only our extension provides} */
    private static boolean isOfCluster(String parameter) {
        return Stream.of(parameter.split(" ", -1))
                .filter(word -> word.startsWith("io.embeddedcluster."))
                .anyMatch(type ->
                        ClusterSystem.of(EmbeddedCluster.class).injectedTypes().contains(type));
    }
}
