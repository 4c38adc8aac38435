package io.embeddedcluster.internal.explore.judge;

/** Why the judge has got no record of a case. */
public enum Unjudged implements Result {
    START_FAILED(Category.UNKNOWN, "the start ended with an error, as it may"),
    /** Only the files of earlier releases have this result. */
    FAULT_LASTED(Category.UNKNOWN, "failed before the application could recover"),
    SHORT_TIMERS(Category.UNKNOWN, "the servers gave up a message sooner than real servers"),
    UNKNOWN(Category.UNKNOWN, "no result"),
    NOT_TRIED(Category.NOT_TRIED, "not tried"),
    SPARED(
            Category.NOT_TRIED,
            "left out, because the test itself seems to send this message; if the application sends it, start the application as an instance");

    private final Category category;
    private final String words;

    Unjudged(Category category, String words) {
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
