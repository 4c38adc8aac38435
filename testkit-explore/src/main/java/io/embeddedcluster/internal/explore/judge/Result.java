package io.embeddedcluster.internal.explore.judge;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** How a case has ended. The judge gives a {@link Judgment}, a confirmation can {@link SetAside} a failure, and a search leaves cases {@link Unjudged}. */
public sealed interface Result permits Judgment, SetAside, Unjudged {

    /** The classes that the first line of a summary counts. */
    enum Category {
        PASSED,
        /** A fact that more time cannot mend. */
        VIOLATION,
        /** The fault was over, the test then waited as long as its author chose, and the work was still undone. */
        DEADLINE,
        /** The user has accepted the failure, and has given a reason. */
        ACCEPTED,
        UNKNOWN,
        NOT_TRIED
    }

    /** {@return all results, in the order of a summary} */
    static List<Result> all() {
        return Stream.<Result[]>of(SetAside.values(), Judgment.values(), Unjudged.values())
                .flatMap(Stream::of)
                .sorted(Comparator.comparing(Result::category).thenComparing(result -> !result.isFind()))
                .toList();
    }

    /** {@return the reason, as the file for tools has it} */
    String name();

    /** {@return the class of the result} */
    Category category();

    /** {@return the reason, as a summary prints it} */
    String words();

    /** {@return whether the case shows a bug of its own} */
    default boolean isFind() {
        return this == Judgment.VIOLATION || this == Judgment.DEADLINE;
    }

    /** {@return whether the case is a find, or fails like a find} */
    default boolean showsBug() {
        return category() == Category.VIOLATION || category() == Category.DEADLINE;
    }

    /** {@return whether the test has failed, and the testkit can neither blame nor clear the application} */
    default boolean isUndecided() {
        return switch (this) {
            case Judgment.NO_WITNESS, Judgment.JUDGED_EARLY, Judgment.DIVERTED, Judgment.FLAKY -> true;
            case SetAside.NOT_REPEATED, SetAside.POSTPONED, SetAside.NOT_IN_REAL_TIME -> true;
            case Unjudged.FAULT_LASTED, Unjudged.UNKNOWN -> true;
            default -> false;
        };
    }

    /** {@return whether the case has passed or failed for certain} */
    default boolean isJudged() {
        return category() != Category.UNKNOWN && category() != Category.NOT_TRIED;
    }
}
