package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.engine.Causes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * What two failures have in common if they are the same failure. Their messages can differ, because they have offsets and times.
 *
 * @param anomaly the name of the first anomaly, if a check has failed
 * @param lines the lines of the test class in the stack trace
 */
public record Symptom(Class<? extends Throwable> type, Optional<String> anomaly, List<Integer> lines) {

    public static Symptom of(Throwable failure, ExtensionContext run) {
        String testClass = run.getRequiredTestMethod().getDeclaringClass().getName();
        List<Integer> lines = Stream.of(failure.getStackTrace())
                .filter(frame -> frame.getClassName().equals(testClass))
                .map(StackTraceElement::getLineNumber)
                .toList();
        return new Symptom(
                failure.getClass(), Causes.anomaliesOf(failure).stream().findFirst(), lines);
    }
}
