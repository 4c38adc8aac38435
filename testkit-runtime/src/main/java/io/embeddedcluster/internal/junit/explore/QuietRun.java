package io.embeddedcluster.internal.junit.explore;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.junit.Note;
import io.embeddedcluster.internal.moment.Census;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.ExtensionContext;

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

    private final Consumer<Lesson> whenPassed;
    private final String remark;

    /** @param remark explains a failure */
    QuietRun(String name, String remark, Consumer<Lesson> whenPassed) {
        super(name);
        this.remark = remark;
        this.whenPassed = whenPassed;
    }

    @Override
    void run(Invocation<Void> test, JoinedWorld world, ExtensionContext context) throws Throwable {
        Census census = Census.begin(world.moments());
        Duration longestGap;
        try (census) {
            test.proceed();
            longestGap = world.moments().longestGap();
            world.check();
        } catch (Throwable failure) {
            failure.addSuppressed(new Note(remark));
            throw failure;
        }
        Map<String, String> sources = new LinkedHashMap<>();
        census.lists().stream()
                .limit(MOST_COMPARED)
                .forEach(list -> census.sources().stream()
                        .limit(MOST_COMPARED)
                        .filter(source -> covers(world, list, source))
                        .findFirst()
                        .ifPresent(source -> sources.put(list, source)));
        whenPassed.accept(new Lesson(census, longestGap, sources, world.seed()));
    }

    private static boolean covers(JoinedWorld world, String list, String source) {
        try {
            return world.effects(list).check().atLeastOnce(source).isValid();
        } catch (CheckFailedError
                | IllegalArgumentException
                | IllegalStateException
                | UnsupportedOperationException unrelated) {
            return false;
        }
    }
}
