package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.engine.ClusterHandle;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * The state of a cluster when a test failed. It is added to the exception of the test as a suppressed exception. So it appears below the
 * stack trace on the console, in the IDE and in the reports of CI, even if tests run in parallel. It has no stack trace of its own.
 *
 * <p>If a test uses clusters of several systems, one exception shows them all, because only all seeds together repeat the test.
 */
public final class ClusterAtFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private static final int JOURNAL_LINES = 50;

    /** The seed of each cluster, by the configuration parameter that sets it, and the other settings that configured the run. */
    private final LinkedHashMap<String, String> options = new LinkedHashMap<>();

    /** The class and the method of the test; empty if they are unknown. */
    private final String testName;

    private String explanation = "";
    private String clusters = "";
    private String files = "";

    private ClusterAtFailure(String testName) {
        super(null, null, false, false);
        this.testName = testName;
    }

    /**
     * Adds the state to the exception of a failed test, unless it already has it. An error in this method does not hide the failure.
     *
     * @param sinceMicros when the test began, on the clock of the history
     * @return the exception to throw; a new one if it begins with findings of the history
     */
    static <C extends ClusterHandle> Throwable attachTo(
            Throwable failure, ClusterSystem<?, C> system, C cluster, ExtensionContext test, long sinceMicros) {
        return attachTo(failure, system, cluster, Optional.of(test), sinceMicros);
    }

    /** Does the same for a test that does not run on JUnit Jupiter. */
    public static <C extends ClusterHandle> void attachTo(Throwable failure, ClusterSystem<?, C> system, C cluster) {
        attachTo(failure, system, cluster, Optional.empty(), 0);
    }

    private static <C extends ClusterHandle> Throwable attachTo(
            Throwable failure,
            ClusterSystem<?, C> system,
            C cluster,
            Optional<ExtensionContext> test,
            long sinceMicros) {
        Optional<ClusterAtFailure> earlier = Arrays.stream(failure.getSuppressed())
                .filter(ClusterAtFailure.class::isInstance)
                .map(ClusterAtFailure.class::cast)
                .findFirst();
        String seed = system.parameters().seed();
        boolean isShown =
                earlier.filter(report -> report.options.containsKey(seed)).isPresent();
        if (isShown || failure instanceof TestAbortedException) {
            return failure;
        }
        try {
            ClusterAtFailure report = earlier.orElseGet(
                    () -> new ClusterAtFailure(test.map(ClusterAtFailure::name).orElse("")));
            HistoryAtFailure history = HistoryAtFailure.of(cluster, sinceMicros);
            report.clusters += history.report() + story(system, cluster, String.valueOf(failure.getMessage()));
            test.ifPresent(context -> report.addContext(failure, system, cluster, context, sinceMicros));
            report.options.put(seed, Long.toString(cluster.seed()));
            report.options.putAll(system.parameters().ofThisRun());
            Throwable thrown = earlier.isPresent() || test.isEmpty() || system.keepsFailure(test.get())
                    ? failure
                    : history.leading(failure);
            if (earlier.isEmpty()) {
                thrown.addSuppressed(report);
            }
            return thrown;
        } catch (RuntimeException | OutOfMemoryError unable) {
            failure.addSuppressed(unable);
            return failure;
        }
    }

    private static String name(ExtensionContext test) {
        return test.getRequiredTestClass().getName()
                + test.getTestMethod().map(method -> "#" + method.getName()).orElse("");
    }

    private void addContext(
            Throwable failure,
            ClusterSystem<?, ?> system,
            ClusterHandle cluster,
            ExtensionContext test,
            long sinceMicros) {
        explanation += test.getTestInstance()
                .flatMap(instance -> new UnmarkedFields(system).explain(failure, instance))
                .map(text -> text + "\n")
                .orElse("");
        boolean isFirst = options.isEmpty();
        String journal = FailureFile.writeJournal(test, cluster, isFirst);
        String page = FailureFile.writePage(test, cluster, isFirst, failure, sinceMicros);
        files = "\nPicture of the run: " + page + "\nFile with the whole journal: " + journal;
    }

    @Override
    public String getMessage() {
        String command = new RepeatCommand(System.getProperties()).of(testName, options);
        return explanation + "To repeat this run with the same seed: " + command + clusters + files;
    }

    /** Leaves out parts that the message of the failure already contains, as after a failed wait or check. */
    private static <C extends ClusterHandle> String story(ClusterSystem<?, C> system, C cluster, String failure) {
        StringBuilder story = new StringBuilder();
        String description = cluster.describe();
        append(story, failure, "", description.substring(description.indexOf('\n') + 1)); // without the seed
        append(
                story,
                failure,
                "The last events, and what the test did to the cluster:\n",
                cluster.journal().story(JOURNAL_LINES));
        append(story, failure, "", system.details(cluster));
        return story.toString();
    }

    private static void append(StringBuilder story, String failure, String title, String part) {
        if (!part.isBlank() && !failure.contains(part)) {
            story.append('\n').append(title).append(part.stripTrailing());
        }
    }
}
