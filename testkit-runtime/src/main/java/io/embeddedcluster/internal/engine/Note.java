package io.embeddedcluster.internal.engine;

import io.embeddedcluster.internal.text.Shown;

/** A line below the stack trace of a failure. It has no stack trace of its own. */
public final class Note extends Exception {

    private static final long serialVersionUID = 1L;

    /** Makes the line. */
    public Note(String text) {
        super(Shown.text(text), null, false, false);
    }
}
