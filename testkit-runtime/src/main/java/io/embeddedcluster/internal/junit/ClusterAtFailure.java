package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.text.Shown;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.RunningCluster;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.opentest4j.TestAbortedException;

/**
 * The state of a world when a test failed. It is added to the exception of the test as a suppressed exception. So it appears below the
 * stack trace on the console, in the IDE and in the reports of CI, even if tests run in parallel. It has no stack trace of its own.
 */
public final class ClusterAtFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private static final int JOURNAL_LINES = 50;
    private static final Namespace NAMESPACE = Namespace.create(ClusterAtFailure.class);

    /**
     * One running cluster of the test.
     *
     * @param system empty if no annotation has declared the cluster
     */
    record Reported<C extends RunningCluster>(Optional<ClusterSystem<?, C>> system, C cluster) {

        String details() {
            return system.map(known -> known.details(cluster)).orElse("");
        }
    }

    /** Keeps most of a failure away from the console. */
    public interface Shortening {

        /**
         * Returns the exception to throw instead of a failure; empty if the console must get the whole failure.
         *
         * @param report the whole state of the world
         */
        Optional<Throwable> shorten(ExtensionContext test, Throwable failure, String report);
    }

    private ClusterAtFailure(String text) {
        super(Shown.text(text), null, false, false);
    }

    /** Adds the state to the exception of a test that does not run on JUnit Jupiter. */
    public static <C extends RunningCluster> void attachTo(Throwable failure, ClusterSystem<?, C> system, C cluster) {
        attachTo(failure, List.of(new Reported<C>(Optional.of(system), cluster)), Optional.empty(), 0);
    }

    /**
     * Adds the state to the exception of a failed test, unless it already has it. An error in this method does not hide the failure.
     *
     * @param sinceMicros when the test began, on the clock of the first cluster
     * @return the exception to throw; a new one if it begins with findings of the history
     */
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    static Throwable attachTo(
            Throwable failure, List<Reported<?>> clusters, Optional<ExtensionContext> test, long sinceMicros) {
        if (failure instanceof TestAbortedException
                || failure instanceof Note
                || Arrays.stream(failure.getSuppressed()).anyMatch(ClusterAtFailure.class::isInstance)) {
            return failure;
        }
        try (JoinedWorld world = new JoinedWorld(
                clusters.stream().<RunningCluster>map(Reported::cluster).toList(), links(test))) {
            boolean isFind = test.filter(FailureFile::isOfFind).isPresent();
            HistoryAtFailure history = new HistoryAtFailure(world, failure, sinceMicros);
            Throwable thrown =
                    test.filter(context -> context.getStore(NAMESPACE).get(Throwable.class) == null)
                                    .isPresent()
                            ? history.leading()
                            : failure;
            String repeat = test.map(context -> unmarkedFields(failure, clusters, context))
                            .orElse("")
                    + "To repeat this run with the same seed: "
                    + new RepeatCommand(System.getProperties())
                            .of(test.map(ClusterAtFailure::name).orElse(""), options(clusters));
            String story =
                    isFind ? "" : history.report() + story(world, clusters, String.valueOf(failure.getMessage()));
            String files = test.map(context -> files(context, world, failure, sinceMicros))
                    .orElse("");
            Optional<Throwable> shorter = test.flatMap(context -> shorten(context, thrown, repeat + story + files));
            // A new exception begins with the findings already.
            String shown = shorter.isEmpty() ? story : thrown == failure ? history.firstFinding() : "";
            shorter.orElse(thrown).addSuppressed(new ClusterAtFailure(repeat + shown + files));
            return shorter.orElse(thrown);
        } catch (RuntimeException | OutOfMemoryError unable) {
            failure.addSuppressed(unable);
            return failure;
        }
    }

    /** Shortens the failures of all runs of a test template. */
    public static void shortenWith(ExtensionContext template, Shortening shortening) {
        template.getStore(NAMESPACE).put(Shortening.class, shortening);
    }

    private static Optional<Throwable> shorten(ExtensionContext test, Throwable failure, String report) {
        return Optional.ofNullable(test.getStore(NAMESPACE).get(Shortening.class, Shortening.class))
                .flatMap(shortening -> shortening.shorten(test, failure, report));
    }

    /** A find names its page itself. */
    private static String files(ExtensionContext test, JoinedWorld world, Throwable failure, long sinceMicros) {
        String page = FailureFile.writePage(test, world.timeline(), failure, sinceMicros);
        return (String.valueOf(failure.getMessage()).contains(page) ? "" : "\nPicture of the run: " + page)
                + "\nFile with the whole journal: " + FailureFile.writeJournal(test, world.timeline());
    }

    /** Says that the exception of this test must keep its type, so that the findings of a history cannot come before its message. */
    public static void keepException(ExtensionContext test) {
        test.getStore(NAMESPACE).put(Throwable.class, true);
    }

    private static List<RunningCluster> links(Optional<ExtensionContext> test) {
        return test.flatMap(TestWorlds::undeclared)
                .map(JoinedWorld::links)
                .or(() -> test.map(TestWorlds::links))
                .orElse(List.of());
    }

    private static String name(ExtensionContext test) {
        return test.getRequiredTestClass().getName()
                + test.getTestMethod().map(method -> "#" + method.getName()).orElse("");
    }

    private static String unmarkedFields(Throwable failure, List<Reported<?>> clusters, ExtensionContext test) {
        return clusters.stream()
                .flatMap(shown -> test
                        .getTestInstance()
                        .flatMap(instance ->
                                shown.system().flatMap(system -> new UnmarkedFields(system).explain(failure, instance)))
                        .stream())
                .map(text -> text + "\n")
                .collect(Collectors.joining());
    }

    /** {@return the seeds and the other settings of this run, by the names of their parameters} */
    private static Map<String, String> options(List<Reported<?>> clusters) {
        boolean haveOneSeed = clusters.size() > 1
                && clusters.stream()
                                .map(shown -> shown.cluster().seed())
                                .distinct()
                                .count()
                        == 1;
        Map<String, String> options = new LinkedHashMap<>();
        for (Reported<?> shown : clusters) {
            ConfigurationParameters parameters =
                    shown.system().map(ClusterSystem::parameters).orElseGet(() -> ConfigurationParameters.OF_WORLD);
            options.put(
                    haveOneSeed ? ConfigurationParameters.WORLD_SEED : parameters.seed(),
                    Long.toString(shown.cluster().seed()));
            options.putAll(parameters.ofThisRun());
        }
        return options;
    }

    /** Leaves out parts that the message of the failure already contains, as after a failed wait or check. */
    private static String story(JoinedWorld world, List<Reported<?>> clusters, String failure) {
        StringBuilder story = new StringBuilder();
        for (ClusterParts member : world.members()) {
            String description = member.cluster().describe();
            append(story, failure, "", description.substring(description.indexOf('\n') + 1)); // without the seed
        }
        append(
                story,
                failure,
                "The last events, and what the test did to the cluster:\n",
                world.journal().story(JOURNAL_LINES));
        clusters.forEach(shown -> append(story, failure, "", shown.details()));
        return story.toString();
    }

    private static void append(StringBuilder story, String failure, String title, String part) {
        if (!part.isBlank() && !failure.contains(Shown.text(part))) {
            story.append('\n').append(title).append(part.stripTrailing());
        }
    }
}
