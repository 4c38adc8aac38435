package io.embeddedcluster.internal.history;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Turns the keys and values of clients into short texts of one line. */
public final class Excerpt {

    private static final int MAX_BYTES = 120;

    private Excerpt() {}

    /** {@return the bytes as UTF-8, with {@code ?} for each control character; of many bytes, only the beginning and the number} */
    public static String of(ByteBuffer bytes) {
        int sizeBytes = bytes.remaining();
        byte[] shown = new byte[Math.min(sizeBytes, MAX_BYTES)];
        bytes.get(bytes.position(), shown);
        for (int i = 0; i < shown.length; i++) {
            if (Character.isISOControl(shown[i])) {
                shown[i] = '?';
            }
        }
        String text = new String(shown, StandardCharsets.UTF_8);
        return sizeBytes > MAX_BYTES ? text + "…(" + sizeBytes + " bytes)" : text;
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
