package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.history.RecordText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** Turns the body of a request into a text of a limited length, which differs for different bodies. It never copies a large body. */
final class BodyText {

    /** Of a longer body, only this beginning becomes text. Two checksums, which cost far less than a digest, stand for all its bytes. */
    private static final int DECODED_BYTES = 1_024;

    private static final int MOST_BYTES_OF_A_CHARACTER = 4;

    private final ByteBuffer beginning = ByteBuffer.allocate(DECODED_BYTES);
    private final CRC32 first = new CRC32();
    private final CRC32C second = new CRC32C();
    private long sizeBytes;

    private BodyText() {}

    static String of(ByteBuffer body) {
        return new BodyText().add(body.slice()).text();
    }

    /** {@return the text of a body without a word, such as the boundary of its parts} */
    static String without(ByteBuffer body, String word) {
        BodyText text = new BodyText();
        ByteBuffer all = body.slice();
        int begin = 0;
        for (int end = indexOf(all, word, 0); end >= 0; end = indexOf(all, word, begin)) {
            text.add(all.slice(begin, end - begin));
            begin = end + word.length();
        }
        return text.add(all.slice(begin, all.limit() - begin)).text();
    }

    /** {@return the next index of a word in ISO-8859-1; -1 if the bytes do not have it} This is Horspool's search. */
    static int indexOf(ByteBuffer bytes, String word, int beginIndex) {
        ByteBuffer wanted = StandardCharsets.ISO_8859_1.encode(word);
        int last = wanted.limit() - 1;
        int[] lastPlaces = new int[1 << Byte.SIZE];
        for (int index = 0; index < last; index++) {
            lastPlaces[Byte.toUnsignedInt(wanted.get(index))] = index + 1;
        }
        for (int index = beginIndex; index + last < bytes.limit(); ) {
            byte end = bytes.get(index + last);
            if (end == wanted.get(last) && bytes.slice(index, last + 1).equals(wanted)) {
                return index;
            }
            index += last + 1 - lastPlaces[Byte.toUnsignedInt(end)];
        }
        return -1;
    }

    private BodyText add(ByteBuffer piece) {
        beginning.put(piece.slice(0, Math.min(piece.limit(), beginning.remaining())));
        sizeBytes += piece.limit();
        first.update(piece.duplicate());
        second.update(piece);
        return this;
    }

    private String text() {
        beginning.flip();
        if (sizeBytes <= DECODED_BYTES) {
            return RecordText.of(beginning);
        }
        // Half of a character would make a text look binary.
        int end = DECODED_BYTES - 1;
        while (end > DECODED_BYTES - MOST_BYTES_OF_A_CHARACTER && (beginning.get(end) & 0xC0) == 0x80) {
            end--;
        }
        return RecordText.of(
                RecordText.whole(beginning.limit(end)) + sizeBytes + " " + first.getValue() + " " + second.getValue());
    }
}
