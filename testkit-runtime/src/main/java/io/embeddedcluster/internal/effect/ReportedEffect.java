package io.embeddedcluster.internal.effect;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;

/**
 * One thing that the application has done.
 *
 * @param thread the name of the thread that has reported the effect
 * @param value names the piece of work, as {@link RecordText} writes it
 */
public record ReportedEffect(String thread, String list, String value, long micros) {

    /** The function of an effect in a history. */
    public static final String FUNCTION = "effect";

    /** {@return the same effect on another clock} */
    public ReportedEffect at(long otherMicros) {
        return new ReportedEffect(thread, list, value, otherMicros);
    }

    /** {@return the effect as a history shows it} */
    public Operation view() {
        return new Operation(thread, "", FUNCTION, list, "value=" + value, Outcome.OK, micros, micros);
    }
}
