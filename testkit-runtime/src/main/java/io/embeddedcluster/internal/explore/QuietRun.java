package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.moment.Census;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** A run without faults. It shows the moments of the test, and how the application behaves if all goes well. */
final class QuietRun extends Run {

    private static final int MOST_COMPARED = 4;

    /**
     * What a run has shown.
     *
     * @param longestGap without progress
     * @param sources for each list of effects, a topic or queue whose messages have all had their effects there
     */
    record Lesson(Census census, Duration longestGap, Map<String, String> sources, long seed) {}

    private final BiConsumer<Lesson, JoinedWorld> whenPassed;
    private final String remark;

    /** @param remark explains a failure */
    QuietRun(String name, String remark, BiConsumer<Lesson, JoinedWorld> whenPassed) {
        super(name);
        this.remark = remark;
        this.whenPassed = whenPassed;
    }

    @Override
    public boolean hasFaults() {
        return false;
    }

    @Override
    void run(Trial trial) throws Throwable {
        JoinedWorld world = trial.world();
        Census census = Census.begin(world.moments());
        Duration longestGap;
        try (census) {
            trial.proceed();
            longestGap = world.moments().longestGap();
            world.check();
        } catch (Throwable failure) {
            failure.addSuppressed(new Note(remark));
            throw failure;
        }
        if (census.stepCount() > Census.MOST_STEPS) {
            throw new PlanException("the test has " + census.stepCount() + " requests and effects (expected: at most "
                    + Census.MOST_STEPS + "; a test with some dozen messages meets the same faults)");
        }
        Map<String, String> sources = new LinkedHashMap<>();
        world.members()
                .get(0)
                .engine()
                .effects()
                .withoutFindings(() -> census.lists().stream()
                        .limit(MOST_COMPARED)
                        .forEach(list -> census.sources().stream()
                                .limit(MOST_COMPARED)
                                .filter(source ->
                                        Coverage.of(world, list, source).isComplete())
                                .findFirst()
                                .ifPresent(source -> sources.put(list, source))));
        whenPassed.accept(new Lesson(census, longestGap, sources, world.seed()), world);
    }
}
