package io.embeddedcluster.benchmark;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.row.Row;
import java.util.Locale;

/** The parts of the README that a run can measure and write alone. Each part has its own date. The short tables come first. */
enum Table {
    REGISTRY,
    JMS,
    ROCKETMQ,
    FLOOR,
    EXPLORATION,
    SHARE,
    SQL,
    DROPIN,
    FAILOVER,
    MAINTENANCE,
    VOLUME,
    REDIS,
    RABBITMQ,
    GROWTH,
    FIND,
    EXPLORE,
    RESULTS;

    /** {@return the table that shows this measurement} */
    static Table of(Row row, Peer peer) {
        if (row == Row.FLOOR) {
            return FLOOR;
        }
        if (row == Row.FAILOVER) {
            return FAILOVER;
        }
        if (row == Row.MAINTENANCE) {
            return MAINTENANCE;
        }
        if (row == Row.VOLUME) {
            return VOLUME;
        }
        if (row == Row.EXPLORED_RUN) {
            return EXPLORATION;
        }
        if (row == Row.EMBEDDED_KAFKA_SUITE) {
            return DROPIN;
        }
        if (row.isFirstFind()) {
            return FIND;
        }
        if (row.isUserTest()) {
            return EXPLORE;
        }
        if (row == Row.SHARE_GROUP_JOIN || row == Row.ACKNOWLEDGING) {
            return SHARE;
        }
        return switch (peer.size().protocol()) {
            case AMQP -> RABBITMQ;
            case REGISTRY -> REGISTRY;
            case SQL -> SQL;
            case JMS -> JMS;
            case ROCKETMQ -> ROCKETMQ;
            default -> peer.size().hasKeys() ? REDIS : RESULTS;
        };
    }

    /** {@return whether each row gets all its rounds, however slow it is, because one JVM would show too much noise} */
    boolean needsManyJvms() {
        return switch (this) {
            case JMS, FIND, EXPLORE, DROPIN, SQL, MAINTENANCE -> true;
            default -> false;
        };
    }

    /** {@return the number of rounds, unless an option names another number} */
    int roundCount() {
        return switch (this) {
            case EXPLORE -> 41; // to show a difference of a few percent
            case JMS -> 21;
            case DROPIN, SQL, FIND, MAINTENANCE -> 3;
            default -> 9;
        };
    }

    /** {@return the name in the option and in the markers of the page} */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
