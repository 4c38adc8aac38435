package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.BitSet;
import java.util.List;

/** The server with the data of a cluster node, as the rules of the cluster see it. */
public interface LocalServer {

    /** {@return the offset of replication: how much this server has written, or has got from its master} */
    long offset();

    /** {@return for how long this replica has not heard its master, in milliseconds; very long if it never has since its start} */
    long masterSilenceMillis();

    /** {@return the keys in a slot, but at most so many} */
    List<Bytes> keys(int slot, long most);

    /** {@return the number of keys in a slot} */
    int keyCount(int slot);

    /** {@return whether there is any key} */
    boolean hasKeys();

    /** A slot of this master belongs to another one now. Deletes the keys that are still in it. */
    void release(int slot);

    /** This server has won an election, and has got these slots. */
    void elected(long epoch, BitSet slots);

    /** Replaces the data by a copy of the data of this master, and follows it. */
    void follow(NodeAddress master);

    /** Stops following a master. */
    void lead();

    /** Deletes all data. */
    void clear();

    /**
     * Sends a message from a client of another node to the subscribers.
     *
     * @param isSharded whether the channel belongs to a slot
     */
    void publish(Bytes channel, Bytes message, boolean isSharded);

    /** Lets writes of clients wait, or ends that. */
    void pauseWrites(boolean isPaused);
}
