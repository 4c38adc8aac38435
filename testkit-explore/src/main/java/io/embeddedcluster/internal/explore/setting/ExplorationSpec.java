package io.embeddedcluster.internal.explore.setting;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.explore.plan.Shard;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of one exploration.
 *
 * @param test the name of the test
 * @param limit after this time, no further case begins
 * @param seed 0 for a random seed
 * @param except parts of the names of faults and moments to leave out
 * @param exceptAnywhere the same for all tests of a build, so one test need not have these faults and moments
 * @param also the names of the faults that come only on request
 * @param parallelism how many cases can run at the same time outside of workers
 * @param endsAtFirstFind for the demo and the corpus
 * @param endsWithPlan whether the search leaves out the cases for the time that is left
 * @param records the file for each {@code SavedCase}
 * @param caseNames accepts the name of each case that may run
 */
public record ExplorationSpec(
        String test,
        Duration limit,
        long seed,
        List<String> except,
        List<String> exceptAnywhere,
        List<String> also,
        Shard shard,
        int parallelism,
        boolean endsAtFirstFind,
        boolean endsWithPlan,
        Failures failures,
        AcceptedFinds accepted,
        NamedServers outside,
        Optional<Path> records,
        Predicate<String> caseNames) {

    /** The setting for the limit, in seconds. */
    public static final String SECONDS = "embeddedcluster.explore.seconds";

    /** The setting for the time of all explorations of a JVM. */
    public static final String MINUTES = "embeddedcluster.explore.minutes";

    /** The setting for the part of an exploration that this JVM runs, as in {@code 2/8}. */
    public static final String SHARD = "embeddedcluster.explore.shard";

    /** The setting for {@link #exceptAnywhere}, with commas between them. */
    public static final String EXCEPT = "embeddedcluster.explore.except";

    /** The setting for {@link #also}, with commas between the names. */
    public static final String ALSO = "embeddedcluster.explore.also";

    /** The key with which the corpus asks for {@link #records}. It is no setting of users. */
    public static final String RECORDS = "io.embeddedcluster.internal.explore.records";

    /** The key with which the corpus gives a regular expression for {@link #caseNames}. It is no setting of users. */
    public static final String CASES = "io.embeddedcluster.internal.explore.cases";

    /** The setting for the {@link Failures}. */
    public static final String FAIL = "embeddedcluster.explore.fail";

    /** The key with which the testkit's own tests ask for {@link #endsAtFirstFind}. It is no setting of users. */
    public static final String FIRST_FIND = "io.embeddedcluster.internal.explore.first";

    /** The system property with which the testkit's own build asks for {@link #endsWithPlan}. */
    private static final String ONLY_PLAN = "io.embeddedcluster.internal.explore.plan";

    /** The key with which one of its tests takes this back. */
    public static final String BEYOND_PLAN = "io.embeddedcluster.internal.explore.further";

    /** The limit if the user gives no limit. */
    private static final String DEFAULT_SECONDS = "60";

    /** {@return the settings of an exploration that a program of the testkit makes of its own test} */
    public static ExplorationSpec ofOwnTest(
            String test, Duration limit, long seed, List<String> except, boolean endsAtFirstFind) {
        return new ExplorationSpec(
                test,
                limit,
                seed,
                except,
                List.of(),
                List.of(),
                Shard.WHOLE,
                1,
                endsAtFirstFind,
                true,
                Failures.DEFAULT,
                AcceptedFinds.NONE,
                NamedServers.NONE,
                Optional.empty(),
                name -> true);
    }

    /**
     * Reads the user's settings.
     *
     * @param settings returns the value of a key, such as {@link #SECONDS}
     * @throws IllegalArgumentException if a setting is wrong
     */
    public static ExplorationSpec of(
            String test,
            Function<String, Optional<String>> settings,
            long seed,
            List<String> except,
            List<String> also,
            int parallelism,
            AcceptedFinds accepted) {
        return new ExplorationSpec(
                test,
                limit(settings.apply(SECONDS).orElse(DEFAULT_SECONDS)),
                seed,
                except,
                settings.apply(EXCEPT).map(ExplorationSpec::names).orElse(List.of()),
                also(also, settings.apply(ALSO).orElse("")),
                settings.apply(SHARD).map(Shard::parse).orElse(Shard.WHOLE),
                parallelism,
                settings.apply(FIRST_FIND).isPresent(),
                Boolean.getBoolean(ONLY_PLAN) && settings.apply(BEYOND_PLAN).isEmpty(),
                settings.apply(FAIL).map(Failures::parse).orElse(Failures.DEFAULT),
                accepted,
                settings.apply(NamedServers.SETTING).map(NamedServers::parse).orElse(NamedServers.NONE),
                settings.apply(RECORDS).map(Path::of),
                Pattern.compile(settings.apply(CASES).orElse(".*"), Pattern.DOTALL)
                        .asMatchPredicate());
    }

    private static List<String> also(List<String> ofTest, String setting) {
        List<String> names = Stream.concat(
                        ofTest.stream(),
                        Stream.of(setting.split(",")).map(String::strip).filter(name -> !name.isEmpty()))
                .toList();
        if (!FaultType.ON_REQUEST.containsAll(names)) {
            throw new IllegalArgumentException("also: " + names + " (expected: some of " + FaultType.ON_REQUEST
                    + "; each other fault is in the plan already)");
        }
        return names;
    }

    private static List<String> names(String list) {
        List<String> names = Stream.of(list.split(",", -1)).map(String::strip).toList();
        if (names.contains("")) {
            throw new IllegalArgumentException("except: \"" + list
                    + "\" (expected: parts of the names of faults or moments, with commas between them)");
        }
        return names;
    }

    private static Duration limit(String seconds) {
        if (!seconds.matches("[1-9]\\d{0,6}")) {
            throw new IllegalArgumentException("seconds: " + seconds + " (expected: a whole number, at least 1)");
        }
        return Duration.ofSeconds(Integer.parseInt(seconds));
    }
}
