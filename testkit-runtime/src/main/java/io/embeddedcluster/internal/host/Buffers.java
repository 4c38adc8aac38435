package io.embeddedcluster.internal.host;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Handles data that consists of several buffers. */
public final class Buffers {

    private Buffers() {}

    /** {@return the total size of the buffers, in bytes} */
    public static int size(ByteBuffer... pieces) {
        long size = 0;
        for (ByteBuffer piece : pieces) {
            size += piece.remaining();
        }
        return Math.toIntExact(size);
    }

    /** {@return the data of all buffers: a view of a single buffer, or else a copy} */
    public static ByteBuffer joined(ByteBuffer... pieces) {
        if (pieces.length == 1) {
            return pieces[0].slice();
        }
        ByteBuffer joined = ByteBuffer.allocate(size(pieces));
        int position = 0;
        for (ByteBuffer piece : pieces) {
            joined.put(position, piece, piece.position(), piece.remaining());
            position += piece.remaining();
        }
        return joined;
    }

    /** {@return one character for each remaining byte} It does not move the position. */
    public static String latin1(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        return new String(copy, StandardCharsets.ISO_8859_1);
    }
}
