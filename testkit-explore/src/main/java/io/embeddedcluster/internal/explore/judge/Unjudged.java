package io.embeddedcluster.internal.explore.judge;

/** Why the judge has got no record of a case. */
public enum Unjudged implements Result {
    /** The start ended with an error. Only the files of earlier releases have this result. */
    START_FAILED(Doubt.NO_RESULT),
    /** The test failed before the application could recover. Only the files of earlier releases have this result. */
    FAULT_LASTED(Doubt.EARLY),
    /** The servers gave up a message sooner than real servers. Only the files of earlier releases have this result. */
    SHORT_TIMERS(Doubt.NO_RESULT),
    UNKNOWN(Doubt.NO_RESULT),
    NOT_TRIED(Category.NOT_TRIED, "not tried"),
    SPARED(
            Category.NOT_TRIED,
            "left out, because the test itself seems to send this message; if the application sends it, start the application as an instance");

    private final Category category;
    private final String words;

    Unjudged(Doubt doubt) {
        this(Category.UNKNOWN, doubt.words());
    }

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
