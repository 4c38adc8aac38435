package io.embeddedcluster.zeromq.internal.message;

import java.time.Duration;
import java.util.Locale;

/**
 * What the link does with one message.
 *
 * @param delay zero, except for {@link Kind#DELAY}
 */
public record MessageAction(Kind kind, Duration delay) {
    /** The choices. */
    public enum Kind {
        PASS,
        DROP,
        DUPLICATE,
        DELAY,
        CUT
    }

    /** {@return an action without a delay} */
    public static MessageAction of(Kind kind) {
        return new MessageAction(kind, Duration.ZERO);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + (delay.isZero() ? "" : " by " + delay.toMillis() + " ms");
    }
}
