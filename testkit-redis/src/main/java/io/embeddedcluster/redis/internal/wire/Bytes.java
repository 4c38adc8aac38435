package io.embeddedcluster.redis.internal.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Immutable bytes: a key, a value, or an argument of a command. They are sorted as Redis sorts them, by unsigned bytes. */
public final class Bytes implements Comparable<Bytes> {

    /** No bytes. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] content;

    private Bytes(byte[] content) {
        this.content = content;
    }

    /** {@return the bytes of a text in UTF-8} */
    public static Bytes of(String text) {
        return new Bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** {@return a decimal number as text} */
    public static Bytes of(long number) {
        return of(Long.toString(number));
    }

    /** {@return these bytes; the caller must not change the array afterwards} */
    public static Bytes wrap(byte... content) {
        return new Bytes(content);
    }

    /** {@return the number of bytes} */
    public int length() {
        return content.length;
    }

    /** {@return the byte at this index, from 0 to 255} */
    public int at(int index) {
        return content[index] & 0xff;
    }

    /** {@return the bytes from one index to another, without the last} */
    public Bytes slice(int from, int to) {
        return new Bytes(Arrays.copyOfRange(content, from, to));
    }

    /** {@return these bytes, and others after them} */
    public Bytes followedBy(Bytes others) {
        byte[] both = Arrays.copyOf(content, content.length + others.content.length);
        System.arraycopy(others.content, 0, both, content.length, others.content.length);
        return new Bytes(both);
    }

    /** {@return a copy that the caller may change} */
    public byte[] toArray() {
        return content.clone();
    }

    /** {@return the bytes themselves, for a class that keeps very many values; the caller must not change the array} */
    public byte[] array() {
        return content;
    }

    /** {@return a hash for large tables} With {@link #hashCode}, many binary keys have the same hash. */
    public int spreadHash() {
        long hash = content.length;
        for (byte each : content) {
            hash = (hash + each) * 0x9e3779b97f4a7c15L;
        }
        return (int) (hash >>> Integer.SIZE);
    }

    /** Copies the bytes into an array, from this index of the array on. */
    void copyTo(byte[] target, int index) {
        System.arraycopy(content, 0, target, index, content.length);
    }

    /** {@return a read-only view} */
    public ByteBuffer toBuffer() {
        return ByteBuffer.wrap(content).asReadOnlyBuffer();
    }

    /** {@return whether this is the word, in upper or lower case} */
    public boolean isWord(String word) {
        if (content.length != word.length()) {
            return false;
        }
        for (int i = 0; i < content.length; i++) {
            if (Character.toLowerCase(at(i)) != Character.toLowerCase(word.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /** {@return a hash that every JVM has, such as {@code SHA-1}, in hexadecimal digits} */
    public String digest(String algorithm) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has " + algorithm, e);
        }
    }

    /** {@return the bytes as a text in UTF-8} */
    public String text() {
        return new String(content, StandardCharsets.UTF_8);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(content, other.content);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bytes bytes && Arrays.equals(content, bytes.content);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(content);
    }

    /** {@return as {@link #text()}, for messages} */
    @Override
    public String toString() {
        return text();
    }
}
