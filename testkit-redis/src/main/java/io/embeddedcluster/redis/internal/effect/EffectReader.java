package io.embeddedcluster.redis.internal.effect;

import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.RequestException;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads what an {@link EffectWriter} has written. A group that is not complete has no effect. */
public final class EffectReader {

    private static final int PIECE_BYTES = 256 << 10;

    private final RequestReader requests = new RequestReader();
    private final List<Effect> transaction = new ArrayList<>();
    private boolean isInTransaction;
    private int database;
    private long addedBytes;
    private long position;

    /** @param database in which the first commands run */
    public EffectReader(int database) {
        this.database = database;
    }

    /** {@return the database of the next command} */
    public int database() {
        return database;
    }

    /** Adds bytes that follow the earlier ones. */
    public void add(ByteBuffer bytes) {
        addedBytes += bytes.remaining();
        requests.add(bytes);
    }

    /**
     * Reads a file piece by piece, and hands on its complete groups.
     *
     * @throws RequestException if the bytes are damaged
     */
    public void read(DiskFile file, Consumer<List<Effect>> receiver) throws RequestException {
        long length = file.length();
        do {
            read(file.read(addedBytes, (int) Math.min(PIECE_BYTES, length - addedBytes)), receiver);
        } while (addedBytes < length);
    }

    /**
     * Adds bytes, and hands on the groups that are complete then.
     *
     * @throws RequestException if the bytes are damaged
     */
    public void read(ByteBuffer bytes, Consumer<List<Effect>> receiver) throws RequestException {
        add(bytes);
        for (Optional<List<Effect>> group = next(); group.isPresent(); group = next()) {
            receiver.accept(group.get());
        }
    }

    /** {@return whether the bytes so far end with a complete group} */
    public boolean isAtEnd() {
        return position == addedBytes;
    }

    /** {@return the number of bytes up to the end of the last complete group} */
    public long position() {
        return position;
    }

    /**
     * Returns the next group; empty if it has not arrived completely.
     *
     * @throws RequestException if the bytes are damaged
     */
    public Optional<List<Effect>> next() throws RequestException {
        while (true) {
            Optional<List<Bytes>> request = requests.next();
            if (request.isEmpty()) {
                return Optional.empty();
            }
            Optional<List<Effect>> group = add(request.get());
            if (!isInTransaction) {
                position = addedBytes - requests.waitingBytes();
            }
            if (group.isPresent()) {
                return group;
            }
        }
    }

    private Optional<List<Effect>> add(List<Bytes> command) throws RequestException {
        Bytes name = command.get(0);
        if (name.isWord("select") && command.size() == 2) {
            database = (int) Numbers.whole(command.get(1)).orElseThrow(() -> new RequestException("invalid database"));
        } else if (name.isWord("multi")) {
            isInTransaction = true;
        } else if (name.isWord("exec")) {
            isInTransaction = false;
            List<Effect> group = List.copyOf(transaction);
            transaction.clear();
            return Optional.of(group);
        } else if (isInTransaction) {
            transaction.add(new Effect(database, command));
        } else {
            return Optional.of(List.of(new Effect(database, command)));
        }
        return Optional.empty();
    }
}
