package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.moment.MomentCounter;
import io.embeddedcluster.internal.moment.MomentCounts;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A run without faults. It shows the moments of the test, and how the application behaves if all goes well. */
public final class QuietRun extends Run {

    private static final long serialVersionUID = 1L;

    /** The name of the first such run. */
    public static final String NAME = "without faults";

    static final String FLAKY =
            "The test fails now and then without any fault (expected: a test that always passes without an exploration; wait for conditions, not for times).";

    private static final String FAILING =
            "The test fails without any fault (expected: a test that passes without an exploration).";

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int MOST_COMPARED = 4;
    private static final int MOST_CAUSES = 20;

    /** Explains a failure. If it is empty, the run only tries a way to run the test, and its failure does not count. */
    private final String remark;

    /** The name of the test; empty if the run makes no page. */
    private final String title;

    private QuietRun(String name, String remark, String title) {
        super(name);
        this.remark = remark;
        this.title = title;
    }

    static QuietRun first() {
        return new QuietRun(NAME, FAILING, "");
    }

    /** @param title of the page; empty for no page */
    static QuietRun second(String title) {
        return new QuietRun(NAME + ", again", FLAKY, title);
    }

    /** {@return a run whose failure only shows that the test cannot run in this way} */
    static QuietRun probe(String title) {
        return new QuietRun(NAME + ", on trial", "", title);
    }

    /** {@return the beginning of a failure in one line} */
    public static String inOneLine(Throwable failure) {
        return failure.toString().strip().lines().limit(3).map(String::strip).collect(Collectors.joining(" "));
    }

    /** {@return the same for the first cause of a failure, because a framework wraps the failure of a setup in long texts} */
    public static String causeInOneLine(Throwable failure) {
        return inOneLine(Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .reduce(failure, (outer, cause) -> cause));
    }

    @Override
    public boolean hasFaults() {
        return false;
    }

    @Override
    public Duration limit() {
        return LIMIT;
    }

    @Override
    void run(Trial trial) throws Throwable {
        JoinedWorld world = trial.world();
        MomentCounter counter = MomentCounter.begin(world.moments());
        Duration longestGap;
        try (counter) {
            trial.proceed();
            longestGap = world.moments().longestGap();
            world.check();
        } catch (Throwable failure) {
            throw failed(failure);
        }
        MomentCounts counts = counter.counts();
        end(Outcome.passed(
                new Baseline(counts, longestGap, elapsed(), sources(world, counts), world.seed()),
                title.isEmpty() ? new byte[0] : Explored.pageOf(title, world)));
    }

    private Throwable failed(Throwable failure) {
        end(Outcome.of(Result.UNKNOWN, inOneLine(failure)));
        if (remark.isEmpty()) {
            return new Dismissal("the test cannot run in this way: " + outcome().text());
        }
        failure.addSuppressed(new Note(remark));
        return failure;
    }

    @Override
    public Throwable afterFailedCleanup(Throwable failure) {
        return remark.isEmpty() ? failed(failure) : failure;
    }

    private static Map<String, String> sources(JoinedWorld world, MomentCounts counts) {
        Map<String, String> sources = new LinkedHashMap<>();
        world.members()
                .get(0)
                .engine()
                .effects()
                .withoutFindings(() -> counts.lists().stream()
                        .limit(MOST_COMPARED)
                        .forEach(list -> counts.sources().stream()
                                .limit(MOST_COMPARED)
                                .filter(source ->
                                        Coverage.of(world, list, source).isComplete())
                                .findFirst()
                                .ifPresent(source -> sources.put(list, source))));
        return sources;
    }
}
