package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.explore.explain.FindText;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Lets the console show each find once. An exploration prints a find at once, and Maven would print the failure of the test two more times. So Maven
 * gets a failure of one line. Other tools print no message of a failure, and get the whole find for their reports.
 *
 * <p>Threading: any thread.
 */
final class ListedFinds {

    /** The unique ids of the outermost classes. A test can execute further classes with a JUnit of its own. */
    private final Set<String> classesOfMaven = ConcurrentHashMap.newKeySet();

    void addClassesOfMaven(Collection<String> ids) {
        classesOfMaven.addAll(ids);
    }

    /** {@return the failure that JUnit must report for a failure of a test} */
    Throwable forJunit(Throwable failure, String testId) {
        String text = String.valueOf(failure.getMessage());
        if (!FindText.isWhole(text) || classesOfMaven.stream().noneMatch(id -> testId.startsWith(id + "/"))) {
            return failure;
        }
        AssertionError listed = new AssertionError(FindText.listed(text));
        listed.setStackTrace(failure.getStackTrace());
        Stream.of(failure.getSuppressed())
                .filter(other -> !(other instanceof Note))
                .forEach(listed::addSuppressed);
        return listed;
    }
}
