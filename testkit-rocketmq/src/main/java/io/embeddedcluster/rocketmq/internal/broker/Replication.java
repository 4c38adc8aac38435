package io.embeddedcluster.rocketmq.internal.broker;

import java.util.function.Consumer;

/** What a broker must know about its group. After each change of the role or the readable offset, call {@link Broker#replicationAdvanced}. */
public interface Replication {

    /** A broker without replicas. */
    Replication ALONE = new Replication() {
        @Override
        public boolean isMaster() {
            return true;
        }

        @Override
        public boolean refusesWrites() {
            return false;
        }

        @Override
        public void awaitAck(long endOffset, Consumer<Ack> done) {
            done.accept(Ack.OK);
        }

        @Override
        public long readableOffset() {
            return Long.MAX_VALUE;
        }

        @Override
        public long brokerId() {
            return 0;
        }

        @Override
        public int epoch() {
            return 0;
        }
    };

    /** {@return whether this broker takes itself for the master} */
    boolean isMaster();

    /** {@return whether this master has too few replicas in sync to store a message} */
    boolean refusesWrites();

    /** Calls back once, perhaps at once: when enough replicas have the log up to this offset, or when the master gives up. */
    void awaitAck(long endOffset, Consumer<Ack> done);

    /** {@return the log offset before which consumers may read} */
    long readableOffset();

    /** {@return the id in routes, which is 0 for a master} */
    long brokerId();

    /** {@return the epoch of the master that this broker is or follows; 0 without a controller} */
    int epoch();

    /** The result of waiting for slaves. The message stays in the log of the master in each case. */
    enum Ack {
        OK,

        FLUSH_SLAVE_TIMEOUT
    }
}
