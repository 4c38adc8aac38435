package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.data.Glob;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The options of {@code SCAN}, {@code HSCAN}, {@code SSCAN} and {@code ZSCAN}.
 *
 * @param count how many elements a page should have
 * @param pattern selects the elements that the client gets
 * @param type of the keys that the client gets; only for {@code SCAN}
 * @param hasValues whether the client of {@code HSCAN} gets the values, too
 */
public record ScanOptions(long count, Predicate<Bytes> pattern, Optional<Bytes> type, boolean hasValues) {

    private static final long USUAL_COUNT = 10;
    private static final Bytes ALL = Bytes.of("*");
    private static final int CURSOR_BITS = 64;

    /**
     * Returns the cursor of a request, which is an unsigned number. The command must check it before it looks at a key.
     *
     * @throws CommandException if it is not a number
     */
    public static long cursor(Bytes argument) {
        String text = argument.text();
        if (text.isEmpty()) {
            return 0;
        }
        if (text.matches("[+-]?\\d+")) {
            BigInteger number = new BigInteger(text);
            if (number.abs().bitLength() <= CURSOR_BITS) {
                return number.longValue();
            }
        }
        throw new CommandException("ERR invalid cursor");
    }

    /**
     * Reads the options.
     *
     * @param first the index of the first option
     * @throws CommandException if an option is unknown or has a wrong value
     */
    public static ScanOptions of(Call call, int first) {
        long count = USUAL_COUNT;
        Predicate<Bytes> pattern = element -> true;
        Optional<Bytes> type = Optional.empty();
        boolean hasValues = true;
        for (int i = first; i < call.count(); i += call.isWord(i, "novalues") ? 1 : 2) {
            if (call.isWord(i, "novalues") && call.isWord(0, "hscan")) {
                hasValues = false;
            } else if (i + 1 == call.count()) {
                throw CommandException.syntax();
            } else if (call.isWord(i, "count")) {
                count = call.whole(i + 1);
                if (count < 1) {
                    throw CommandException.syntax();
                }
            } else if (call.isWord(i, "match")) {
                pattern = pattern(call.argument(i + 1));
            } else if (call.isWord(i, "type") && call.isWord(0, "scan")) {
                type = Optional.of(call.argument(i + 1));
            } else {
                throw CommandException.syntax();
            }
        }
        return new ScanOptions(count, pattern, type, hasValues);
    }

    /** {@return a test for keys and elements. In contrast to {@link Glob}, a star also matches an empty text} */
    public static Predicate<Bytes> pattern(Bytes pattern) {
        return pattern.equals(ALL) ? element -> true : new Glob(pattern)::matches;
    }

    public boolean hasType(Value value) {
        return type.isEmpty() || type.get().isWord(value.typeName());
    }

    /**
     * Returns one page for the client.
     *
     * @param cursor for the next page; 0 if this is the last page
     */
    public static Reply page(long cursor, List<? extends Reply> elements) {
        return Reply.array(Reply.of(Long.toUnsignedString(cursor)), Reply.of(elements));
    }
}
