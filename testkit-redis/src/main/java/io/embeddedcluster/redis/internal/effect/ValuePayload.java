package io.embeddedcluster.redis.internal.effect;

import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.RequestException;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/** A value as {@code DUMP} returns it: the commands that make it, a version, and a checksum. Only the servers of this testkit can read it. */
public final class ValuePayload {

    /** The key in the commands. */
    public static final Bytes KEY = Bytes.EMPTY;

    /** Redis does not have this version, so a real server refuses the payload. */
    private static final short VERSION = -1;

    private static final int TRAILER_BYTES = Short.BYTES + Long.BYTES;

    private ValuePayload() {}

    /** {@return the payload of a value} */
    public static Bytes of(Value value) {
        return of(value.toCommands(KEY));
    }

    /** {@return the payload of any lists of words} */
    public static Bytes of(List<List<Bytes>> lists) {
        ByteArrayOutputStream commands = new ByteArrayOutputStream();
        lists.forEach(
                command -> commands.writeBytes(EffectWriter.command(command).array()));
        return Bytes.wrap(ByteBuffer.allocate(commands.size() + TRAILER_BYTES)
                .put(commands.toByteArray())
                .putShort(VERSION)
                .putLong(checksum(commands.toByteArray()))
                .array());
    }

    private static long checksum(byte[] commands) {
        CRC32 checksum = new CRC32();
        checksum.update(commands);
        return checksum.getValue();
    }

    /** {@return the commands that give {@link #KEY} the value; empty if the payload is damaged or comes from another kind of server} */
    public static Optional<List<List<Bytes>>> read(Bytes payload) {
        int end = payload.length() - TRAILER_BYTES;
        if (end <= 0) {
            return Optional.empty();
        }
        Bytes commands = payload.slice(0, end);
        ByteBuffer trailer = payload.slice(end, payload.length()).toBuffer();
        if (trailer.getShort() != VERSION || trailer.getLong() != checksum(commands.toArray())) {
            return Optional.empty();
        }
        RequestReader reader = new RequestReader();
        reader.add(commands.toBuffer());
        try {
            List<List<Bytes>> read = new ArrayList<>();
            Optional<List<Bytes>> command = reader.next();
            while (command.isPresent()) {
                read.add(command.get());
                command = reader.next();
            }
            return Optional.of(read);
        } catch (RequestException damage) {
            return Optional.empty();
        }
    }
}
