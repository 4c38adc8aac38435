package io.embeddedcluster.internal.effect;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.history.RecordText;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * One thing that the application has done.
 *
 * @param thread the name of the thread that has reported the effect
 * @param value names the piece of work, as {@link RecordText} writes it
 */
public record ReportedEffect(String thread, String list, String value, long micros) {

    /** The function of an effect in a history. */
    public static final String FUNCTION = "effect";

    /** Stands for the thread if a check has read the effect from a store. The effect has then happened at any time before its {@link #micros}. */
    public static final String STORE = "the query of a check";

    private static final Pattern OBJECT_NAME = Pattern.compile("\\b[A-Z][\\w$]*;?@[0-9a-f]{5,8}(?![\\w.])");

    /** {@return the text of an effect, however long it is} Bytes have the same text as in a message, also in a collection, and other arrays list their elements. */
    public static String textOf(Object effect) {
        if (effect instanceof byte[] bytes) {
            return RecordText.whole(ByteBuffer.wrap(bytes));
        }
        if (effect instanceof ByteBuffer bytes) {
            return RecordText.whole(bytes);
        }
        if (effect.getClass().isArray()) {
            String nested = Arrays.deepToString(new Object[] {effect});
            return nested.substring(1, nested.length() - 1);
        }
        String text = effect.toString();
        return effect instanceof Collection<?> parts && namesObject(text)
                ? parts.stream()
                        .map(part -> textOf(Objects.requireNonNullElse(part, "null")))
                        .toList()
                        .toString()
                : text;
    }

    /** {@return whether a text has a part that {@link Object#toString} has written} Such a part can differ for equal contents. */
    static boolean namesObject(String text) {
        return OBJECT_NAME.matcher(text).find();
    }

    /** {@return the same effect on another clock} */
    public ReportedEffect at(long otherMicros) {
        return new ReportedEffect(thread, list, value, otherMicros);
    }

    /** {@return the effect as a history shows it} */
    public Operation view() {
        return new Operation(thread, "", FUNCTION, list, "value=" + value, Outcome.OK, micros, micros);
    }
}
