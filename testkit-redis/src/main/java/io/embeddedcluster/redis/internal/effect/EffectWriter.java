package io.embeddedcluster.redis.internal.effect;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.FrameBuffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Writes groups of effects one after the other, with a {@code SELECT} if the database changes. */
public final class EffectWriter {

    private static final int UNKNOWN = -1;
    private static final List<Bytes> MULTI = List.of(Bytes.of("MULTI"));
    private static final List<Bytes> EXEC = List.of(Bytes.of("EXEC"));

    private int database = UNKNOWN;

    /** Begins the next group with a {@code SELECT}, because its reader does not know the database. */
    public void forgetDatabase() {
        database = UNKNOWN;
    }

    /** {@return the bytes of one group. Its reader applies several effects as one transaction} */
    public ByteBuffer write(List<Effect> group) {
        if (group.size() == 1 && group.getFirst().database() == database) {
            return command(group.getFirst().command());
        }
        List<List<Bytes>> commands = new ArrayList<>();
        boolean isTransaction = group.size() > 1;
        if (isTransaction) {
            select(group.get(0).database(), commands);
            commands.add(MULTI);
        }
        for (Effect effect : group) {
            select(effect.database(), commands);
            commands.add(effect.command());
        }
        if (isTransaction) {
            commands.add(EXEC);
        }
        return bytesOf(commands);
    }

    private void select(int wanted, List<List<Bytes>> commands) {
        if (wanted != database) {
            database = wanted;
            commands.add(List.of(Bytes.of("SELECT"), Bytes.of(wanted)));
        }
    }

    /** {@return the bytes of one command, as a client sends it} */
    public static ByteBuffer command(List<Bytes> command) {
        FrameBuffer written = new FrameBuffer(size(command));
        write(command, written);
        return written.toBuffer();
    }

    /** The backlog keeps the buffer for a long time, so the buffer has no spare room. */
    private static ByteBuffer bytesOf(List<List<Bytes>> commands) {
        int size = 0;
        for (List<Bytes> command : commands) {
            size = Math.addExact(size, size(command));
        }
        FrameBuffer written = new FrameBuffer(size);
        commands.forEach(command -> write(command, written));
        return written.toBuffer();
    }

    private static int size(List<Bytes> command) {
        int size = FrameBuffer.headerBytes(command.size());
        for (int i = 0; i < command.size(); i++) {
            int length = command.get(i).length();
            size = Math.addExact(size, FrameBuffer.headerBytes(length) + length + 2);
        }
        return size;
    }

    private static void write(List<Bytes> command, FrameBuffer written) {
        written.header('*', command.size());
        for (int i = 0; i < command.size(); i++) {
            written.bulk('$', command.get(i));
        }
    }
}
