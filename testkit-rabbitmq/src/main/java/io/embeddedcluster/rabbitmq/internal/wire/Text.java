package io.embeddedcluster.rabbitmq.internal.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.StringJoiner;

/**
 * Converts the strings of AMQP, which are any bytes. A byte that is not UTF-8 becomes a lone surrogate, so that it reaches the consumer as it
 * came.
 */
public final class Text {

    private static final int ESCAPE = 0xDC00;
    private static final char REPLACEMENT = 0xFFFD;

    private Text() {}

    /** {@return the text of these bytes} */
    public static String of(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT) < 0 || Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)) {
            return text;
        }
        StringBuilder escaped = new StringBuilder(bytes.length);
        for (byte each : bytes) {
            escaped.append((char) (each >= 0 ? each : ESCAPE | Byte.toUnsignedInt(each)));
        }
        return escaped.toString();
    }

    /** {@return the bytes of this text} */
    public static byte[] bytes(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > Byte.MAX_VALUE) {
                // Either all bytes beyond ASCII are escaped, or no byte is.
                return Character.isLowSurrogate(text.charAt(i))
                        ? unescaped(text)
                        : text.getBytes(StandardCharsets.UTF_8);
            }
        }
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] unescaped(String text) {
        byte[] bytes = new byte[text.length()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) text.charAt(i);
        }
        return bytes;
    }

    /** {@return bytes as Erlang prints them in an error, such as {@code <<0,10>>} or {@code <<"text">>}} */
    public static String erlang(ByteBuffer bytes) {
        String text = StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
        if (!text.isEmpty() && text.chars().allMatch(each -> each >= ' ' && each <= '~')) {
            return "<<\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\">>";
        }
        return numbers(bytes);
    }

    /** {@return bytes as Erlang prints them if it does not look for text} */
    public static String numbers(ByteBuffer bytes) {
        StringJoiner numbers = new StringJoiner(",", "<<", ">>");
        for (int i = bytes.position(); i < bytes.limit() && numbers.length() < AmqpException.MOST_TEXT_BYTES; i++) {
            numbers.add(Integer.toString(Byte.toUnsignedInt(bytes.get(i))));
        }
        return numbers.toString();
    }
}
