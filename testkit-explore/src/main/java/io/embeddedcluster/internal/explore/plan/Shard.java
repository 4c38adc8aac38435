package io.embeddedcluster.internal.explore.plan;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The part of an exploration that one job runs. Each job plans from its own runs, so only the name of a case decides to which part it belongs.
 *
 * @param number from 1
 */
public record Shard(int number, int count) {

    /** The only part of an exploration that one job runs alone. */
    public static final Shard WHOLE = new Shard(1, 1);

    /**
     * Reads a text such as {@code 2/8}.
     *
     * @throws IllegalArgumentException if the text names no part
     */
    public static Shard parse(String text) {
        Matcher parts = Pattern.compile("([1-9]\\d{0,3})/(\\d{1,4})").matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(1)) > Integer.parseInt(parts.group(2))) {
            throw new IllegalArgumentException(
                    "shard: " + text + " (expected: a part from 1 and the number of parts, as in 2/8)");
        }
        return new Shard(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
    }

    /** {@return whether a case belongs to this part} */
    public boolean has(Case planned) {
        CRC32 hash = new CRC32();
        hash.update(planned.name().getBytes(StandardCharsets.UTF_8));
        return hash.getValue() % count == number - 1;
    }

    @Override
    public String toString() {
        return number + "/" + count;
    }
}
