package io.embeddedcluster.redis.internal.replication;

import io.embeddedcluster.redis.internal.data.RandomId;
import java.util.random.RandomGenerator;

/**
 * Which streams have the same bytes as that of this server.
 *
 * @param id names the present stream
 * @param oldId names the stream that this server followed before
 * @param oldEnd the first offset at which the old stream can differ; -1 if there is none
 */
record History(String id, String oldId, long oldEnd) {

    private static final String NONE = "0".repeat(RandomId.DIGITS);

    static History of(String id) {
        return new History(id, NONE, -1);
    }

    static History begin(RandomGenerator random) {
        return of(RandomId.next(random));
    }

    /** {@return the history of a server that begins its own stream after this offset} */
    History next(long offset, RandomGenerator random) {
        return next(offset, RandomId.next(random));
    }

    /** {@return the history of a server whose stream has another name after this offset} */
    History next(long offset, String newId) {
        return new History(newId, id, offset + 1);
    }

    /** {@return whether a replica that needs the byte at this offset next has the same bytes before it} */
    boolean includes(String replicaId, long offset) {
        return replicaId.equals(id) || (replicaId.equals(oldId) && offset <= oldEnd);
    }
}
