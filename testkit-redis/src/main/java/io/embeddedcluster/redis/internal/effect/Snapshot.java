package io.embeddedcluster.redis.internal.effect;

import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** All data of a server at one moment, as effects that give the same data to an empty server. It comes in pieces, because the heap has no room for a copy. */
public final class Snapshot {

    private static final Bytes EXPIRE = Bytes.of("PEXPIREAT");
    private static final int PIECE_BYTES = 64 << 10;

    private final EffectWriter writer = new EffectWriter();
    private final ByteArrayOutputStream piece = new ByteArrayOutputStream();
    private final Consumer<ByteBuffer> receiver;

    private Snapshot(Consumer<ByteBuffer> receiver) {
        this.receiver = receiver;
    }

    /**
     * Writes the bytes of the effects.
     *
     * @param libraries the code of the functions
     * @param last the effects of the last group
     * @param receiver gets at least one piece, and can keep the pieces
     */
    public static void write(
            List<Keyspace> databases, Collection<Bytes> libraries, List<Effect> last, Consumer<ByteBuffer> receiver) {
        Snapshot snapshot = new Snapshot(receiver);
        libraries.forEach(code -> snapshot.add(0, List.of(Bytes.of("FUNCTION"), Bytes.of("LOAD"), code)));
        for (int i = 0; i < databases.size(); i++) {
            int database = i;
            databases.get(i).forEach((key, value, expiry) -> {
                value.toCommands(key).forEach(command -> snapshot.addInParts(database, command));
                expiry.ifPresent(millis -> snapshot.add(database, List.of(EXPIRE, key, Bytes.of(millis))));
            });
        }
        snapshot.add(last);
        snapshot.flush();
    }

    /** Divides the command that makes a large collection. */
    private void addInParts(int database, List<Bytes> command) {
        Bytes name = command.getFirst();
        int from = 2;
        if (name.isWord("rpush") || name.isWord("sadd") || name.isWord("hset")) {
            long bytes = 0;
            for (int index = from; index < command.size(); index++) {
                // Only an even index can begin a part, so a field stays with its value.
                if (bytes >= PIECE_BYTES && index % 2 == 0) {
                    add(database, part(command, from, index));
                    from = index;
                    bytes = 0;
                }
                bytes += command.get(index).length() + Long.BYTES;
            }
        }
        add(database, from == 2 ? command : part(command, from, command.size()));
    }

    private static List<Bytes> part(List<Bytes> command, int from, int to) {
        List<Bytes> part = new ArrayList<>(command.subList(0, 2));
        part.addAll(command.subList(from, to));
        return part;
    }

    private void add(int database, List<Bytes> command) {
        add(List.of(new Effect(database, command)));
    }

    private void add(List<Effect> group) {
        ByteBuffer bytes = writer.write(group);
        if (piece.size() + bytes.remaining() > PIECE_BYTES) {
            flush();
        }
        if (bytes.remaining() > PIECE_BYTES) {
            receiver.accept(bytes);
        } else {
            piece.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        }
    }

    private void flush() {
        if (piece.size() > 0) {
            receiver.accept(ByteBuffer.wrap(piece.toByteArray()));
            piece.reset();
        }
    }
}
