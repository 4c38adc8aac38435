package io.embeddedcluster.internal.history;

import io.embeddedcluster.internal.text.Shown;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns keys, values and effects into texts of a limited length. Different originals give different texts. */
public final class RecordText {

    private static final int MAX_CHARACTERS = 120;
    private static final int SHOWN_CHARACTERS = 80;
    private static final int DIGEST_BYTES = 16;
    private static final String SEPARATOR = ", ";

    /** Kafka's serializers write an int or a long like this. Bytes of 128 and more are no UTF-8, so such a number is hexadecimal already. */
    private static final Pattern BINARY_NUMBER =
            Pattern.compile("(?<=^|" + SEPARATOR + ")\\x00(\\p{ASCII}{7}|\\p{ASCII}{3})(?=\\z|" + SEPARATOR + ")");

    private RecordText() {}

    /** {@return the text of a key or a value in UTF-8; hexadecimal digits if it is not UTF-8; {@code null} as a word if there are no bytes} */
    public static String of(@Nullable ByteBuffer bytes) {
        return bytes == null ? "null" : of(whole(bytes));
    }

    /** {@return the text of bytes in UTF-8, however long it is; hexadecimal digits if the bytes are not UTF-8} */
    public static String whole(ByteBuffer bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException binary) {
            byte[] copy = new byte[bytes.remaining()];
            bytes.duplicate().get(copy);
            return "0x" + HexFormat.of().formatHex(copy);
        }
    }

    /** {@return the text itself, or the beginning of a long text and a digest of all of it} */
    public static String of(String text) {
        String shown = text;
        if (text.length() > MAX_CHARACTERS) {
            shown = text.substring(0, SHOWN_CHARACTERS) + "…#"
                    + HexFormat.of().formatHex(digest(text), 0, DIGEST_BYTES);
        }
        // A history stores UTF-8, which cannot hold half of a surrogate pair.
        return new String(shown.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    /** {@return one value for the fields of a message, or for the cells of a row} */
    public static String joined(Stream<String> fields) {
        return fields.collect(Collectors.joining(SEPARATOR));
    }

    /** {@return the fields of a value} The application can have joined some of them itself, in one field. */
    public static List<String> fields(String value) {
        return List.of(value.split(SEPARATOR, -1));
    }

    /** {@return a text for a message: in quotes, on one line, and without secrets} A field with the bytes of a small number shows this number. */
    public static String quoted(String text) {
        String withNumbers = BINARY_NUMBER
                .matcher(text)
                .replaceAll(bytes -> new BigInteger(bytes.group().getBytes(StandardCharsets.UTF_8)).toString());
        return '"' + Shown.value(withNumbers) + '"';
    }

    private static byte[] digest(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK has no SHA-256", e);
        }
    }
}
