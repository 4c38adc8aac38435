package io.embeddedcluster.internal.history;

import io.embeddedcluster.internal.text.Shown;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Turns the keys and values of clients into short texts of one line, without secrets. */
public final class Excerpt {

    private static final int MAX_BYTES = 120;

    private Excerpt() {}

    /** {@return the bytes as UTF-8, as {@link Shown#value} writes them; of many bytes, only the beginning and the number} */
    public static String of(ByteBuffer bytes) {
        int sizeBytes = bytes.remaining();
        byte[] shown = new byte[Math.min(sizeBytes, MAX_BYTES)];
        bytes.get(bytes.position(), shown);
        String text = new String(shown, StandardCharsets.UTF_8);
        return sizeBytes > MAX_BYTES ? Shown.value(text + "…") + "(" + sizeBytes + " bytes)" : Shown.value(text);
    }

    /** {@return the same for a text} */
    public static String of(String text) {
        return of(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** {@return the excerpt in quotes} */
    public static String quoted(ByteBuffer bytes) {
        return '"' + of(bytes) + '"';
    }
}
