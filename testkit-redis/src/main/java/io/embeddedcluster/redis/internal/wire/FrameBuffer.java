package io.embeddedcluster.redis.internal.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Collects the bytes of frames of RESP. */
public final class FrameBuffer {

    private byte[] content;
    private int size;

    /** @param capacityBytes the first size of the buffer, which grows if this is too small */
    public FrameBuffer(int capacityBytes) {
        content = new byte[capacityBytes];
    }

    /** {@return how many bytes a bulk string or an array needs for the line with this length} */
    public static int headerBytes(int length) {
        return digitCount(length) + 3;
    }

    private static int digitCount(int number) {
        int count = 1;
        for (int rest = number; rest >= 10; rest /= 10) {
            count++;
        }
        return count;
    }

    /** Adds a line of text. */
    void line(char type, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        reserve(bytes.length + 3);
        content[size++] = (byte) type;
        System.arraycopy(bytes, 0, content, size, bytes.length);
        size += bytes.length;
        endLine();
    }

    /**
     * Adds the line that begins a bulk string or an array.
     *
     * @param length not negative
     */
    public void header(char type, int length) {
        int digits = digitCount(length);
        reserve(digits + 3);
        content[size++] = (byte) type;
        int rest = length;
        for (int index = size + digits - 1; index >= size; index--) {
            content[index] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        size += digits;
        endLine();
    }

    /** Adds a bulk string. */
    public void bulk(char type, Bytes bytes) {
        header(type, bytes.length());
        reserve(bytes.length() + 2);
        bytes.copyTo(content, size);
        size += bytes.length();
        endLine();
    }

    private void endLine() {
        content[size++] = '\r';
        content[size++] = '\n';
    }

    /** Makes room for so many more bytes. */
    void reserve(int count) {
        if (content.length - size < count) {
            content = Arrays.copyOf(content, Math.max(Math.addExact(size, count), size + size / 2));
        }
    }

    /** {@return the number of bytes so far} */
    public int size() {
        return size;
    }

    /** {@return all bytes so far, without a copy} Later frames do not change them. */
    public ByteBuffer toBuffer() {
        return ByteBuffer.wrap(content, 0, size);
    }
}
