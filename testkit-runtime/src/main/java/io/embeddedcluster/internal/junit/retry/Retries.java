package io.embeddedcluster.internal.junit.retry;

import io.embeddedcluster.internal.junit.platform.FailedTests;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Knows the earlier attempts of a build that retries failed tests. A test leaves a note under its unique id, and its retry reads the note. Only
 * {@link RetryListener} ends an attempt, so a test that another launcher executes twice reads no note.
 * The notes stay in memory for Surefire, and in a file for Gradle.
 *
 * <p>Threading: any thread.
 */
public final class Retries {

    private static final String INVOCATION = "/[test-template-invocation:#";

    private static final Map<String, String> PRESENT_NOTES = new HashMap<>();
    private static final Map<String, String> EARLIER_NOTES = new HashMap<>();

    /** The tests and classes that have failed in this JVM. So this set is empty with Gradle, which retries in a new JVM. */
    private static final Set<String> EARLIER_FAILURES = new HashSet<>();

    private Retries() {}

    /** Takes note of a failure of a test template that no retry may undo. */
    public static synchronized void keepFailure(ExtensionContext context, String message) {
        PRESENT_NOTES.put(context.getUniqueId(), noteOn(context, message));
    }

    // Reference settings#retries-of-the-build: an `@ExploreTest` that has found a bug | It fails again at once, with "…
    // has failed in this build".
    /** Throws an {@link AssertionError} if an earlier attempt of this test template has kept a failure. */
    public static synchronized void repeatFailure(ExtensionContext context) {
        if (EARLIER_NOTES.containsKey(context.getUniqueId())) {
            throw new AssertionError(EARLIER_NOTES.get(context.getUniqueId()));
        }
    }

    /** Takes note of the {@link FailedTests} of an exploration. */
    public static synchronized void keepFailures(ExtensionContext test, List<Throwable> failures) {
        for (int index = 0; index < failures.size(); index++) {
            Throwable failure = failures.get(index);
            PRESENT_NOTES.put(
                    idOfFailure(test, index),
                    noteOn(test, Objects.requireNonNullElse(failure.getMessage(), failure.toString())));
        }
    }

    // Reference settings#retries-of-the-build: an ordinary test whose exploration has found a bug, under Surefire |
    // Surefire does not run the test again, and the bug stays a failure.
    // Reference settings#retries-of-the-build: an ordinary test whose exploration has found a bug, under Gradle | The
    // test runs again without faults. The [additional tests that report its bugs](#explorations-in-a-build) fail again.
    /** {@return one failure for each failure that an earlier attempt has kept for this test} Gradle's retry misses each test that does not come again. */
    public static synchronized List<Throwable> keptFailures(ExtensionContext test) {
        return IntStream.iterate(0, index -> index + 1)
                .mapToObj(index -> EARLIER_NOTES.get(idOfFailure(test, index)))
                .takeWhile(Objects::nonNull)
                .<Throwable>map(AssertionError::new)
                .toList();
    }

    private static String idOfFailure(ExtensionContext test, int index) {
        return test.getUniqueId() + "/[failure:" + index + "]";
    }

    private static String noteOn(ExtensionContext context, String message) {
        return context.getRequiredTestClass().getName()
                + context.getTestMethod().map(method -> "#" + method.getName()).orElse("")
                + " has failed in this build, and a retry does not undo this failure: "
                + message.strip().lines().findFirst().orElse("");
    }

    // Reference settings#retries-of-the-build: If the build retries a failed [`@ChaosTest`](../chaos.md), the retry
    // injects the same faults, but not with their exact timing. So the retry can pass, and the build then counts the
    // test as flaky. In two situations, the retry fails at once instead: several runs of the chaos test have failed, or
    // the test has failed because no fault has hit it.
    /** {@return the seed with which this invocation of a test template has failed in an earlier attempt, or else the new seed} */
    public static synchronized long seed(ExtensionContext template, int number, long newSeed) {
        String id = template.getUniqueId() + INVOCATION + number + "]";
        String seed = EARLIER_NOTES.getOrDefault(id, Long.toString(newSeed));
        PRESENT_NOTES.put(id, seed);
        return Long.parseLong(seed);
    }

    /** {@return whether this class, or a part of it, has failed in an earlier attempt of this JVM} */
    public static synchronized boolean isRetriedInSameJvm(ExtensionContext testClass) {
        return EARLIER_FAILURES.stream().anyMatch(id -> id.startsWith(testClass.getUniqueId()));
    }

    /** {@return the highest number of an invocation of this template that has failed in this JVM; 1 if no invocation has failed} */
    public static synchronized int lastFailedInvocation(ExtensionContext template) {
        Pattern invocation = Pattern.compile(Pattern.quote(template.getUniqueId() + INVOCATION) + "(\\d+)]");
        return EARLIER_FAILURES.stream()
                .map(invocation::matcher)
                .filter(Matcher::matches)
                .mapToInt(id -> Integer.parseInt(id.group(1)))
                .max()
                .orElse(1);
    }

    /**
     * Ends an attempt, and returns the notes that its retry needs.
     *
     * @param failed the unique ids of the tests and containers that have failed
     */
    public static synchronized Map<String, String> endAttempt(Collection<String> failed) {
        Map<String, String> notes = new HashMap<>(PRESENT_NOTES);
        PRESENT_NOTES.clear();
        List<String> origins = failed.stream().map(FailedTests::originOf).toList();
        notes.keySet()
                .removeIf(id -> origins.stream().noneMatch(other -> id.startsWith(other) || other.startsWith(id)));
        EARLIER_FAILURES.addAll(failed);
        EARLIER_NOTES.putAll(notes);
        return notes;
    }

    /** Adds the notes of an attempt in another JVM. */
    static synchronized void addEarlier(Map<String, String> notes) {
        EARLIER_NOTES.putAll(notes);
    }
}
