package io.embeddedcluster.internal.explore.judge;

/** The result of one run, by the rules of the {@link Judge}. */
public enum Judgment implements Result {
    PASSED(Category.PASSED, "passed"),
    REPORTED_FAILURE(Category.PASSED, "passed with a reported failure"),
    FELL_BACK(Category.PASSED, "passed with a fallback"),
    VIOLATION(Category.VIOLATION, "bug"),
    DEADLINE(Category.DEADLINE, "bug"),
    /** The test also fails without a fault. */
    FLAKY(Doubt.OTHER_CAUSE),
    /** The fault reached the test's own call. */
    REACHED_THE_TEST(Doubt.HIT_TEST),
    /** The test failed, and the data that the fault has deleted or added can explain this. */
    EXPECTED_LOSS(Doubt.HIT_TEST),
    /** The test failed, and no rule shows a bug. */
    NO_WITNESS(Doubt.NO_RULE),
    /** The application still worked after the test had judged. */
    JUDGED_EARLY(Doubt.EARLY),
    /** The application moved a message to another place. */
    DIVERTED(Doubt.NO_RULE),
    /** The test passed before the fault was over. */
    CUT_SHORT(Doubt.EARLY),
    /** The fault had nothing to act on. */
    NO_TARGET(Doubt.NO_FAULT),
    /** The moment did not come in this run. */
    NOT_REACHED(Doubt.NO_FAULT);

    private final Category category;
    private final String words;

    Judgment(Doubt doubt) {
        this(Category.UNKNOWN, doubt.words());
    }

    Judgment(Category category, String words) {
        this.category = category;
        this.words = words;
    }

    @Override
    public Category category() {
        return category;
    }

    @Override
    public String words() {
        return words;
    }
}
