package io.embeddedcluster.internal.junit.platform;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;

/**
 * Reports several failures of a class, although JUnit allows a class only one. Each further failure becomes a dynamic test.
 * An extension has no API for this, so this class reads two fields of Jupiter's context. Without them, the failures share one message.
 */
public final class SeveralFailures {
    private SeveralFailures() {}

    /**
     * Reports the further failures.
     *
     * @param context of a class that has not ended yet, or of the engine
     * @return the failure that the caller must throw
     */
    public static Optional<AssertionError> report(List<AssertionError> failures, ExtensionContext context) {
        if (failures.size() < 2) {
            return failures.stream().findFirst();
        }
        Optional<EngineExecutionListener> listener = field(context, EngineExecutionListener.class);
        Optional<TestDescriptor> parent = field(context, TestDescriptor.class);
        if (context.getTestClass().isEmpty() || listener.isEmpty() || parent.isEmpty()) {
            return Optional.of(together(failures));
        }
        for (int index = 1; index < failures.size(); index++) {
            TestDescriptor test = new FurtherFailure(context, "failure " + (index + 1));
            test.setParent(parent.get());
            listener.get().dynamicTestRegistered(test);
            listener.get().executionStarted(test);
            listener.get().executionFinished(test, TestExecutionResult.failed(failures.get(index)));
        }
        return Optional.of(failures.get(0));
    }

    private static <T> Optional<T> field(ExtensionContext context, Class<T> type) {
        return ReflectionSupport.findFields(
                        context.getClass(), field -> field.getType() == type, HierarchyTraversalMode.TOP_DOWN)
                .stream()
                .flatMap(field -> ReflectionSupport.tryToReadFieldValue(field, context).toOptional().stream())
                .map(type::cast)
                .findFirst();
    }

    /** Build tools show only the message of a failure. */
    private static AssertionError together(List<AssertionError> failures) {
        AssertionError all =
                new AssertionError(failures.stream().map(Throwable::getMessage).collect(Collectors.joining("\n")));
        all.setStackTrace(failures.get(0).getStackTrace());
        failures.stream()
                .flatMap(failure ->
                        Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed())))
                .forEach(all::addSuppressed);
        return all;
    }

    /** A retry selects the failed tests by their ids. Jupiter would refuse an unknown id of its own, so this id names another engine. */
    private static final class FurtherFailure extends AbstractTestDescriptor {
        FurtherFailure(ExtensionContext testClass, String name) {
            super(
                    UniqueId.forEngine("embedded-cluster")
                            .append("class", testClass.getUniqueId())
                            .append("failure", name),
                    name,
                    MethodSource.from(testClass.getRequiredTestClass().getName(), name));
        }

        @Override
        public Type getType() {
            return Type.TEST;
        }
    }
}
