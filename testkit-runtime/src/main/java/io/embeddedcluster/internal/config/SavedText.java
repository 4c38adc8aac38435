package io.embeddedcluster.internal.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Decodes text as editors and shells save it. Editors on Windows write a byte order mark, and PowerShell can write UTF-16. */
public final class SavedText {

    /** A reader returns this character for bytes that are not valid in its encoding. */
    public static final char UNREADABLE = '\uFFFD';

    private static final byte[] UTF_8_MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    private static final Pattern HIDDEN = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}&&[^ \\t]]");

    private SavedText() {}

    /**
     * Returns a text that a server would read as UTF-8, with its byte order mark.
     *
     * @param withoutComments removes what the server does not decode, but no line feed. It gets one character for each byte, and only if a byte is invalid
     * @throws IllegalArgumentException if a byte is not valid; the message names the file and the line
     */
    public static String utf8(String file, byte[] content, UnaryOperator<String> withoutComments) {
        byte[] used = validCount(content) == content.length
                ? content
                : withoutComments
                        .apply(new String(content, StandardCharsets.ISO_8859_1))
                        .getBytes(StandardCharsets.ISO_8859_1);
        int count = validCount(used);
        if (count < used.length) {
            long line = IntStream.range(0, count)
                            .filter(index -> used[index] == '\n')
                            .count()
                    + 1;
            throw new IllegalArgumentException(
                    file + ", line " + line + ": the byte 0x" + HexFormat.of().toHexDigits(used[count])
                            + " is not valid in UTF-8 (expected: a file that is saved as UTF-8)");
        }
        return new String(used, StandardCharsets.UTF_8);
    }

    /**
     * Refuses a character that an editor hides, or shows as a space or as the end of a line. A server takes it for a part of a word.
     *
     * @param place names the file and the line
     * @param text a part of one line
     * @throws WrongInputException if the text has such a character
     */
    public static void requireVisible(String place, String text) {
        Matcher hidden = HIDDEN.matcher(text);
        if (hidden.find()) {
            int character = hidden.group().codePointAt(0);
            throw new WrongInputException(place + ": "
                    + (character == '\r'
                            ? "a carriage return without a line feed, which does not end the line (expected: LF or CRLF)"
                            : String.format(
                                    Locale.ROOT,
                                    "the invisible character U+%04X, %s (expected: a plain space, or a value in single quotes)",
                                    character,
                                    Character.getName(character))));
        }
    }

    /** {@return the number of bytes before the first invalid byte} */
    private static int validCount(byte[] content) {
        ByteBuffer bytes = ByteBuffer.wrap(content);
        CoderResult unusedEnd =
                StandardCharsets.UTF_8.newDecoder().decode(bytes, CharBuffer.allocate(content.length), true);
        return bytes.position();
    }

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
