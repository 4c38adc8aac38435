package io.embeddedcluster.internal.junit.platform;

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
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;

/**
 * Reports each failure of an exploration as a failed test of its own, such as {@code ships[exploration]} in the class of {@code ships}.
 *
 * <p>Build tools lose or forgive the failure of a class or of an engine, each tool in its own way. But they all count a failed test, and a retry
 * forgives it only if a test of the same name passes. No test of these names ever passes.
 *
 * <p>An extension has no API for a new test, so this class reads two fields of Jupiter's context.
 */
public final class FailedTests {

    /** Surefire's retry selects the failed tests by their ids. Jupiter would refuse an unknown id of its own, so these ids name another engine. */
    private static final UniqueId ENGINE = UniqueId.forEngine("embedded-cluster");

    private final EngineExecutionListener listener;

    private FailedTests(EngineExecutionListener listener) {
        this.listener = listener;
    }

    // Reference settings#explorations-in-a-build: When the exploration of a test begins, JUnit has already reported
    // this test as passed. So each bug appears as an additional failed test in the same class. If your test is named
    // `ships`, the additional tests are named `ships[exploration]`, `ships[exploration 2]` and so on. You cannot run
    // them by these names. To explore again, run the test `ships`.
    /**
     * Reports the failures of one exploration.
     *
     * @param test the explored test, which can have ended
     * @param name of the explored test, without its class
     * @param reporter a context that has not ended: the test, a class around it, or the engine
     * @return false if Jupiter hides its fields, as on the module path. The caller must then throw the failures {@link #together}
     */
    public static boolean report(
            List<? extends Throwable> failures, ExtensionContext test, String name, ExtensionContext reporter) {
        if (failures.isEmpty()) {
            return true;
        }
        Optional<FailedTests> junit =
                field(reporter, EngineExecutionListener.class).map(FailedTests::new);
        Optional<TestDescriptor> parent = field(reporter, TestDescriptor.class);
        if (junit.isEmpty() || parent.isEmpty()) {
            return false;
        }
        UniqueId id = ENGINE.append("test", test.getUniqueId());
        String className = test.getRequiredTestClass().getName();
        if (reporter.getTestClass().equals(test.getTestClass())) {
            junit.get().failAll(failures, id, className, name, parent.get());
        } else {
            // A build tool takes the class of a test from its parent.
            TestDescriptor ofClass = new Added(id, displayNameOfClass(test), ClassSource.from(className), parent.get());
            junit.get().start(ofClass);
            junit.get().failAll(failures, id, className, name, ofClass);
            junit.get().listener.executionFinished(ofClass, TestExecutionResult.successful());
        }
        return true;
    }

    // Reference settings#explorations-in-a-build: If JUnit's engine is on the module path, add the JVM option
    // `--add-opens org.junit.jupiter.engine/org.junit.jupiter.engine.descriptor=org.junit.platform.commons`. Without
    // this option, the testkit cannot add a failed test for each bug. JUnit then reports the bugs as failures of the
    // class or of `JUnit Jupiter`, and the testkit refuses the setting `embeddedcluster.explore.minutes`.
    /** {@return whether Jupiter shows the fields that {@link #report} needs} */
    public static boolean arePossible(ExtensionContext context) {
        return field(context, EngineExecutionListener.class).isPresent();
    }

    /** observed: Gradle 9.3 warns if a class has two display names. */
    private static String displayNameOfClass(ExtensionContext inside) {
        return inside.getParent()
                .filter(parent -> parent.getTestClass().equals(inside.getTestClass()))
                .map(FailedTests::displayNameOfClass)
                .orElseGet(inside::getDisplayName);
    }

    private static <T> Optional<T> field(ExtensionContext context, Class<T> type) {
        return ReflectionSupport.findFields(
                        context.getClass(), field -> field.getType() == type, HierarchyTraversalMode.TOP_DOWN)
                .stream()
                .flatMap(field -> ReflectionSupport.tryToReadFieldValue(field, context).toOptional().stream())
                .map(type::cast)
                .findFirst();
    }

    private void failAll(
            List<? extends Throwable> failures, UniqueId id, String className, String name, TestDescriptor parent) {
        for (int number = 1; number <= failures.size(); number++) {
            // Gradle's retry drops the brackets, and so runs the explored test.
            String ownName = name + (number == 1 ? "[exploration]" : "[exploration " + number + "]");
            TestDescriptor failed = new Added(
                    id.append("failure", Integer.toString(number)),
                    ownName,
                    MethodSource.from(className, ownName),
                    parent);
            start(failed);
            listener.executionFinished(failed, TestExecutionResult.failed(failures.get(number - 1)));
        }
    }

    private void start(TestDescriptor added) {
        listener.dynamicTestRegistered(added);
        listener.executionStarted(added);
    }

    /** {@return the unique id of the explored test, if this id belongs to one of its failures; otherwise the same id} */
    public static String originOf(String id) {
        return id.startsWith(ENGINE + "/")
                ? UniqueId.parse(id).getSegments().get(1).getValue()
                : id;
    }

    /** {@return one failure with all messages, because build tools show only the message of a failure} */
    public static AssertionError together(List<Throwable> failures) {
        AssertionError all =
                new AssertionError(failures.stream().map(Throwable::getMessage).collect(Collectors.joining("\n")));
        all.setStackTrace(failures.get(0).getStackTrace());
        failures.stream()
                .flatMap(failure ->
                        Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed())))
                .forEach(all::addSuppressed);
        return all;
    }

    /** A test or a class that JUnit has not discovered. */
    private static final class Added extends AbstractTestDescriptor {
        Added(UniqueId id, String name, TestSource source, TestDescriptor parent) {
            super(id, name, source);
            setParent(parent);
        }

        @Override
        public TestDescriptor.Type getType() {
            return asClass().isPresent() ? TestDescriptor.Type.CONTAINER : TestDescriptor.Type.TEST;
        }

        @Override
        public String getLegacyReportingName() {
            return asClass().map(ClassSource::getClassName).orElseGet(this::getDisplayName);
        }

        private Optional<ClassSource> asClass() {
            return getSource().filter(ClassSource.class::isInstance).map(ClassSource.class::cast);
        }
    }
}
