package io.embeddedcluster.internal.explore.judge;

/** Why a case is no find, although the judge suspects a bug in its first run. */
public enum SetAside implements Result {
    SAME_VIOLATION(Category.VIOLATION, "bug like an earlier case"),
    SAME_DEADLINE(Category.DEADLINE, "bug like an earlier case"),
    ACCEPTED(Category.ACCEPTED, "failed, and accepted"),
    /** The test failed too rarely to blame the fault. */
    NOT_REPEATED(Doubt.UNCONFIRMED),
    /** The test failed, and the time was over before the confirmation. */
    POSTPONED(Doubt.UNCONFIRMED),
    /** The test failed again and again, but not in the run that was to show it. */
    NOT_IN_REAL_TIME(Doubt.UNCONFIRMED),
    /** The test also fails if only time passes. */
    ASSUMES_TIME(Doubt.OTHER_CAUSE),
    /** The test also fails if its beans stop and start before it. */
    STARTS_ONLY_ONCE(Doubt.OTHER_CAUSE),
    /** The test also fails if its context is replaced before it. */
    NEEDS_FIRST_CONTEXT(Doubt.OTHER_CAUSE);

    private final Category category;
    private final String words;

    SetAside(Doubt doubt) {
        this(Category.UNKNOWN, doubt.words());
    }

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
