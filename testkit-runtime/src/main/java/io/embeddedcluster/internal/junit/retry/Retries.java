package io.embeddedcluster.internal.junit.retry;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Knows the earlier attempts of a build that retries failed tests. A test leaves a note under its unique id, and its retry reads the note. Only
 * {@link RetryListener} ends an attempt, so a test that another launcher executes twice reads no note.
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

    /** Takes note of a failure of a class or test template that no retry may undo. */
    public static synchronized void keepFailure(ExtensionContext context, String message) {
        PRESENT_NOTES.put(
                context.getUniqueId(),
                context.getRequiredTestClass().getName()
                        + context.getTestMethod()
                                .map(method -> "#" + method.getName())
                                .orElse("")
                        + " has failed in this build, and a retry does not undo this failure: "
                        + message.strip().lines().findFirst().orElse(""));
    }

    /** {@return whether an earlier attempt of this class or test template has kept a failure} */
    public static synchronized boolean hasKeptFailure(ExtensionContext context) {
        return EARLIER_NOTES.containsKey(context.getUniqueId());
    }

    /** Throws an {@link AssertionError} if an earlier attempt of this class or test template has kept a failure. */
    public static synchronized void repeatFailure(ExtensionContext context) {
        if (hasKeptFailure(context)) {
            throw new AssertionError(EARLIER_NOTES.get(context.getUniqueId()));
        }
    }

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
        notes.keySet().removeIf(id -> failed.stream().noneMatch(other -> id.startsWith(other) || other.startsWith(id)));
        EARLIER_FAILURES.addAll(failed);
        EARLIER_NOTES.putAll(notes);
        return notes;
    }

    /** Adds the notes of an attempt in another JVM. */
    static synchronized void addEarlier(Map<String, String> notes) {
        EARLIER_NOTES.putAll(notes);
    }
}
