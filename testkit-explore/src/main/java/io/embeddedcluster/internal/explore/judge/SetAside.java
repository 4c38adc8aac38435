package io.embeddedcluster.internal.explore.judge;

/** Why a case is no find, although the judge suspects a bug in its first run. */
public enum SetAside implements Result {
    SAME_VIOLATION(Category.VIOLATION, "bug like an earlier case"),
    SAME_DEADLINE(Category.DEADLINE, "bug like an earlier case"),
    ACCEPTED(Category.ACCEPTED, "failed, and accepted"),
    NOT_REPEATED(Category.UNKNOWN, "failed too rarely to blame the fault"),
    POSTPONED(Category.UNKNOWN, "failed, and the time was over before the confirmation"),
    NOT_IN_REAL_TIME(Category.UNKNOWN, "failed again and again, but not in the run that was to show it"),
    ASSUMES_TIME(Category.UNKNOWN, "the test also fails if only time passes"),
    STARTS_ONLY_ONCE(Category.UNKNOWN, "the test also fails if its beans stop and start before it"),
    NEEDS_FIRST_CONTEXT(Category.UNKNOWN, "the test also fails if its context is replaced before it");

    private final Category category;
    private final String words;

    SetAside(Category category, String words) {
        this.category = category;
        this.words = words;
    }

    /** {@return the result of a further case that fails like this find} */
    public static SetAside sameAs(Result find) {
        return find == Judgment.VIOLATION ? SAME_VIOLATION : SAME_DEADLINE;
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
