package io.embeddedcluster.apache;

import io.embeddedcluster.apache.Outcome.Kind;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Collects the outcome of each test, and prints it at once. Threading: any thread. */
final class Results implements TestExecutionListener {

    private final List<Outcome> outcomes = new ArrayList<>();

    /** Some of the tests replace {@link System#out} for a while, to read what Kafka's tools print. */
    private final PrintStream out = System.out;

    private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();

    synchronized List<Outcome> outcomes() {
        return List.copyOf(outcomes);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        startNanos.put(test, System.nanoTime());
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        if (!reason.equals(EmbeddedInstance.REPEATED)) {
            boolean isOurs =
                    KnownReason.ALL.stream().anyMatch(known -> known.text().equals(reason));
            add(test, Kind.SKIPPED, isOurs ? reason : "Apache has disabled the test.");
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() != Status.SUCCESSFUL) {
            result.getThrowable().ifPresent(cause -> cause.printStackTrace(out));
            add(
                    test,
                    Kind.FAILED,
                    KnownReason.of(nameOf(test), false).map(KnownReason::text).orElse(""));
        } else if (test.isTest()) {
            add(test, Kind.PASSED, "");
        }
    }

    private synchronized void add(TestIdentifier test, Kind kind, String reason) {
        Long started = startNanos.remove(test);
        long millis = started == null ? 0 : (System.nanoTime() - started) / 1_000_000;
        out.printf(Locale.ROOT, "%-7s %,7d ms %s %s%n", kind, millis, nameOf(test), reason);
        outcomes.add(new Outcome(classOf(test), nameOf(test), kind, reason));
    }

    private static String nameOf(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method
                ? TestName.of(method.getClassName(), method.getMethodName(), test.getDisplayName())
                : test.getDisplayName();
    }

    private static String classOf(TestIdentifier test) {
        String name = test.getSource()
                .map(source -> source instanceof MethodSource method
                        ? method.getClassName()
                        : source instanceof ClassSource type ? type.getClassName() : "")
                .orElse(test.getDisplayName());
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
