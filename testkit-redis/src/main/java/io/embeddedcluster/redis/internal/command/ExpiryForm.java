package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.Optional;

/** How a request says when a key expires. The constants have the names of the options of {@code SET} and {@code GETEX}. */
public enum ExpiryForm {
    /** Seconds from now. */
    EX(1000, true),
    /** Milliseconds from now. */
    PX(1, true),
    /** Seconds since 1970. */
    EXAT(1000, false),
    /** Milliseconds since 1970. */
    PXAT(1, false);

    private final long unitMillis;
    private final boolean isRelative;

    ExpiryForm(long unitMillis, boolean isRelative) {
        this.unitMillis = unitMillis;
        this.isRelative = isRelative;
    }

    /** {@return the form that an option has; empty if it is another option} */
    public static Optional<ExpiryForm> of(Bytes option) {
        for (ExpiryForm form : values()) {
            if (option.isWord(form.name())) {
                return Optional.of(form);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a time that must be in the future, or at least after 1970. In milliseconds since 1970.
     *
     * @throws CommandException if the argument is no such time
     */
    public long positiveMillis(Call call, int index) {
        long number = call.whole(index);
        long millis = number > 0 ? millis(call, number) : 0;
        if (millis <= 0) {
            throw invalid(call);
        }
        return millis;
    }

    /**
     * Returns a time, in milliseconds since 1970. It can be in the past, and even negative.
     *
     * @throws CommandException if the argument is not a number, or too large
     */
    public long millis(Call call, int index) {
        return millis(call, call.whole(index));
    }

    private long millis(Call call, long number) {
        try {
            return Math.addExact(Math.multiplyExact(number, unitMillis), isRelative ? call.nowMillis() : 0);
        } catch (ArithmeticException e) {
            throw invalid(call);
        }
    }

    /** {@return the error for a time that the command does not take} */
    public static CommandException invalid(Call call) {
        return new CommandException("ERR invalid expire time in '" + call.name() + "' command");
    }
}
