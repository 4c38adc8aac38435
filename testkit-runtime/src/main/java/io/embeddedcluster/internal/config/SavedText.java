package io.embeddedcluster.internal.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Decodes text as editors and shells save it. Editors on Windows write a byte order mark, and PowerShell can write UTF-16. */
public final class SavedText {

    /** A reader returns this character for bytes that are not valid in its encoding. */
    public static final char UNREADABLE = '\uFFFD';

    private static final byte[] UTF_8_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    private SavedText() {}

    /**
     * Returns the text without its byte order mark. Waits for the first byte, but for further bytes only within a byte order mark.
     *
     * @param withoutMark the encoding of a text that has no byte order mark
     */
    public static Reader reader(InputStream bytes, Charset withoutMark) throws IOException {
        PushbackInputStream in = new PushbackInputStream(bytes, UTF_8_MARK.length);
        int first = in.read();
        if (first >= 0) {
            in.unread(first);
        }
        if ((byte) first == UTF_8_MARK[0]) {
            byte[] begin = in.readNBytes(UTF_8_MARK.length);
            if (Arrays.equals(begin, UTF_8_MARK)) {
                return new InputStreamReader(in, StandardCharsets.UTF_8);
            }
            in.unread(begin);
        }
        return new InputStreamReader(in, first == 0xFE || first == 0xFF ? StandardCharsets.UTF_16 : withoutMark);
    }
}
