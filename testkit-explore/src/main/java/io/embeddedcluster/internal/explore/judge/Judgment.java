package io.embeddedcluster.internal.explore.judge;

/** The result of one run, by the rules of the {@link Judge}. */
public enum Judgment implements Result {
    PASSED(Category.PASSED, "passed"),
    REPORTED_FAILURE(Category.PASSED, "passed with a reported failure"),
    FELL_BACK(Category.PASSED, "passed with a fallback"),
    VIOLATION(Category.VIOLATION, "bug"),
    DEADLINE(Category.DEADLINE, "bug"),
    FLAKY(Category.UNKNOWN, "the test also fails without a fault"),
    REACHED_THE_TEST(Category.UNKNOWN, "the fault reached the test's own call"),
    EXPECTED_LOSS(Category.UNKNOWN, "failed, which the lost data of the server can explain"),
    NO_WITNESS(Category.UNKNOWN, "failed, and no rule shows a bug"),
    JUDGED_EARLY(Category.UNKNOWN, "the application still worked after the test had judged"),
    DIVERTED(Category.UNKNOWN, "the application moved a message to another place"),
    CUT_SHORT(Category.UNKNOWN, "the test passed before the fault was over"),
    NO_TARGET(Category.UNKNOWN, "the fault had nothing to act on"),
    NOT_REACHED(Category.UNKNOWN, "the moment did not come in this run");

    private final Category category;
    private final String words;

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
