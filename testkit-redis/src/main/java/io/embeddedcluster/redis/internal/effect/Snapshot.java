package io.embeddedcluster.redis.internal.effect;

import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;

/** All data of a server at one moment, as effects that give the same data to an empty server. */
public final class Snapshot {

    private static final Bytes EXPIRE = Bytes.of("PEXPIREAT");

    private Snapshot() {}

    /**
     * Returns the bytes of the effects.
     *
     * @param libraries the code of the functions
     * @param last the effects of the last group
     */
    public static ByteBuffer of(List<Keyspace> databases, Collection<Bytes> libraries, List<Effect> last) {
        EffectWriter writer = new EffectWriter();
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        libraries.forEach(
                code -> written.writeBytes(write(writer, 0, List.of(Bytes.of("FUNCTION"), Bytes.of("LOAD"), code))));
        for (int i = 0; i < databases.size(); i++) {
            Keyspace keys = databases.get(i);
            int database = i;
            for (Bytes key : keys.keys()) {
                List<List<Bytes>> commands =
                        keys.find(key).map(value -> value.toCommands(key)).orElse(List.of());
                commands.forEach(command -> written.writeBytes(write(writer, database, command)));
                keys.expiry(key)
                        .ifPresent(millis ->
                                written.writeBytes(write(writer, database, List.of(EXPIRE, key, Bytes.of(millis)))));
            }
        }
        written.writeBytes(writer.write(last).array());
        return ByteBuffer.wrap(written.toByteArray());
    }

    private static byte[] write(EffectWriter writer, int database, List<Bytes> command) {
        return writer.write(List.of(new Effect(database, command))).array();
    }
}
