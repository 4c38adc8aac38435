package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Peer.Size;
import java.util.List;
import java.util.Locale;

/** The rows of the table, in their order. */
public enum Row {
    FIRST_RECORD,
    FIRST_RECORD_C1,
    FIRST_ZNODE,
    FIRST_SET,
    FIRST_CONFIRM,
    FIRST_START,
    FIRST_MESSAGE,
    FIRST_SCHEMA,
    FLOOR,
    PROGRAM,
    START,
    FAILOVER,
    MAINTENANCE,
    VOLUME,
    ENSEMBLE_FAILOVER,
    TOPIC_1,
    TOPIC_100,
    TOPIC_1000,
    KEPT_HEAP,
    ALLOCATION,
    IDLE,
    FOOTPRINT,
    CLASS_PATH,
    LOG_LINES,
    CLUSTERS,
    RATES_100,
    RATES_1024,
    FIRST_RECORD_TLS,
    NEXT_RECORD_TLS,
    RATES_TLS,
    HISTORY,
    EXPLORED_RUN,
    EXPLORE_SERVICE,
    EXPLORE_SPRING,
    EXPLORE_OUTBOX,
    FIND_KAFKA,
    FIND_RABBITMQ,
    FIND_REDIS,
    FIND_JMS,
    FIND_POSTGRES,
    FIRST_RECORD_JUNIT,
    EMBEDDED_KAFKA_SUITE,
    ROUND_TRIP,
    ROUND_TRIP_AMONG_1000,
    GROUP_JOIN,
    SHARE_GROUP_JOIN,
    ACKNOWLEDGING,
    TRANSACTIONS,
    ZNODE_ROUND_TRIP,
    SET_ROUND_TRIP,
    REDIS_FAILOVER,
    RATES_CLASSIC,
    RATES_QUORUM,
    MILLION_CLASSIC,
    MILLION_QUORUM,
    SENDS,
    SQL_ROUND_TRIP,
    SQL_RESTORE,
    FAILOVER_OF_1000,
    PARTITIONS_10000;

    /** This option makes most builds faster: their tests end before the slower compiler would pay off. */
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    /** {@return the options of the JVM that measures this row} */
    public List<String> jvmOptions() {
        if (this == VOLUME) {
            return List.of("-Xmx256m");
        }
        // Three nodes keep their million messages in one heap, and each node may fill only a part of it.
        String heap = this == MILLION_CLASSIC || this == MILLION_QUORUM ? "-Xmx16g" : "-Xmx1g";
        return this == FIRST_RECORD_C1 ? List.of(heap, QUICK_COMPILER) : List.of(heap);
    }

    /** {@return whether this row can be measured with these servers} */
    public boolean isFor(Peer peer) {
        if (this == EMBEDDED_KAFKA_SUITE) {
            return peer == Peer.TESTKIT_ONE || peer == Peer.SPRING;
        }
        if (peer == Peer.RELEASE) {
            return isUserTest() && !isFirstFind();
        }
        if (peer == Peer.KAFKA_SHORT) {
            return this == FAILOVER;
        }
        if (peer == Peer.PROCESSES) {
            return this == START || this == MAINTENANCE || this == VOLUME;
        }
        if (peer == Peer.POSTGRES) {
            return this == SQL_ROUND_TRIP || this == SQL_RESTORE;
        }
        Size size = peer.size();
        if (size == Size.REGISTRY) {
            return this == FIRST_SCHEMA;
        }
        if (size == Size.ROCKETMQ && this != FLOOR) {
            return this == FIRST_MESSAGE || this == SENDS;
        }
        return switch (this) {
            case START -> true;
            case FLOOR ->
                List.of(Peer.TESTKIT, Peer.QUORUM, Peer.REDIS_ONE, Peer.ROCKETMQ)
                        .contains(peer);
            case FIRST_MESSAGE, FIRST_SCHEMA, SENDS, SQL_ROUND_TRIP, SQL_RESTORE, EMBEDDED_KAFKA_SUITE -> false;
            case FIRST_START -> size.protocol() == Peer.Protocol.JMS;
            case CLASS_PATH, LOG_LINES -> !peer.hasProcesses();
            // With JMS, these rows would take two minutes to measure the same broker twice.
            case IDLE, FOOTPRINT -> !peer.hasProcesses() && size.protocol() != Peer.Protocol.JMS;
            case PROGRAM,
                    MAINTENANCE,
                    VOLUME,
                    HISTORY,
                    EXPLORED_RUN,
                    EXPLORE_SERVICE,
                    EXPLORE_SPRING,
                    EXPLORE_OUTBOX,
                    FIRST_RECORD_JUNIT -> peer == Peer.TESTKIT;
            case FIND_KAFKA, FIND_RABBITMQ, FIND_REDIS, FIND_JMS, FIND_POSTGRES -> peer == Peer.TESTKIT;
            // Kafka needs more open files for this than most machines allow.
            case PARTITIONS_10000 -> peer == Peer.TESTKIT;
            case FIRST_RECORD,
                    FIRST_RECORD_C1,
                    TOPIC_1,
                    TOPIC_100,
                    TOPIC_1000,
                    KEPT_HEAP,
                    ALLOCATION,
                    RATES_100,
                    RATES_1024,
                    ROUND_TRIP,
                    GROUP_JOIN,
                    TRANSACTIONS -> size.hasBrokers();
            case SHARE_GROUP_JOIN, ACKNOWLEDGING -> size.hasBrokers() && peer != Peer.SPRING;
            case FAILOVER, CLUSTERS, ROUND_TRIP_AMONG_1000, FAILOVER_OF_1000 -> size == Size.THREE_BROKERS;
            case FIRST_RECORD_TLS, NEXT_RECORD_TLS, RATES_TLS -> peer.hasTls();
            case FIRST_ZNODE, ZNODE_ROUND_TRIP -> size.hasZnodes();
            case ENSEMBLE_FAILOVER -> size == Size.ENSEMBLE;
            case FIRST_SET, SET_ROUND_TRIP -> size.hasKeys();
            case REDIS_FAILOVER -> size == Size.REDIS_CLUSTER;
            case FIRST_CONFIRM, RATES_CLASSIC, RATES_QUORUM -> size.hasQueues();
            // Three real nodes on one machine can take longer than the limit of a JVM.
            case MILLION_CLASSIC, MILLION_QUORUM -> size.hasQueues() && peer != Peer.RABBIT_PROCESSES;
        };
    }

    /** {@return whether this row runs a JUnit test of the folder {@code applications}, instead of {@link #measure}} */
    public boolean isUserTest() {
        return isExploration() || isFirstFind() || this == FIRST_RECORD_JUNIT || this == EMBEDDED_KAFKA_SUITE;
    }

    /** {@return whether this row builds a service with a bug} */
    public boolean isFirstFind() {
        return name().startsWith("FIND_");
    }

    /** {@return whether this row runs an exploration, which can take minutes} */
    public boolean isExploration() {
        return this == EXPLORE_SERVICE || this == EXPLORE_SPRING || this == EXPLORE_OUTBOX;
    }

    /** {@return whether another round would give nearly the same figures} */
    public boolean isSteady() {
        return isExploration()
                || this == CLASS_PATH
                || this == LOG_LINES
                || this == KEPT_HEAP
                || this == VOLUME
                || this == ALLOCATION
                || this == CLUSTERS;
    }

    /** {@return whether the JVM of this row hardly uses a processor, so that other such JVMs may run at the same time} */
    public boolean mostlyWaits() {
        return this == IDLE;
    }

    /** Measures the row once, in this JVM, which should be new. */
    public void measure(Peer peer, Figures figures) throws Exception {
        measurement().measure(peer, figures);
    }

    /** No table of lambdas, because the JVM would link all of them before it measures its own start. */
    private Measurement measurement() {
        return switch (this) {
            case FIRST_RECORD -> new FirstRecord(FirstRecord.TITLE, Transport.PLAINTEXT);
            case FIRST_RECORD_C1 -> new FirstRecord("the same with " + QUICK_COMPILER, Transport.PLAINTEXT);
            case FIRST_ZNODE -> new FirstZnode();
            case FIRST_SET -> new FirstSet();
            case FIRST_CONFIRM -> new FirstConfirm();
            case FIRST_START -> new FirstStart();
            case FIRST_MESSAGE -> new FirstMessage();
            case FIRST_SCHEMA -> new FirstSchema();
            case FLOOR -> new Floor();
            case SENDS -> new Sends();
            case SQL_ROUND_TRIP -> new SqlRoundTrip();
            case SQL_RESTORE -> new SqlRestore();
            case PROGRAM -> new ProgramStart();
            case START -> new StartAndClose();
            case FAILOVER -> new Failover();
            case VOLUME -> new Volume();
            case MAINTENANCE -> new Maintenance();
            case ENSEMBLE_FAILOVER -> new EnsembleFailover();
            case TOPIC_1 -> new TopicCreation(1);
            case TOPIC_100 -> new TopicCreation(100);
            case TOPIC_1000 -> new TopicCreation(1_000);
            case KEPT_HEAP -> new KeptHeap();
            case ALLOCATION -> new Allocation();
            case IDLE -> new Idle();
            case FOOTPRINT -> new Footprint();
            case CLASS_PATH -> new ClassPath();
            case LOG_LINES -> new LogLines();
            case CLUSTERS -> new ManyClusters();
            case RATES_100 -> new Rates(100, 500_000, Transport.PLAINTEXT);
            case RATES_1024 -> new Rates(1_024, 100_000, Transport.PLAINTEXT);
            case FIRST_RECORD_TLS -> new FirstRecord(FirstRecord.TITLE, Transport.TLS);
            case NEXT_RECORD_TLS -> new NextRecord();
            case RATES_TLS -> new Rates(1_024, 100_000, Transport.TLS);
            case HISTORY -> new HistoryCost();
            case EXPLORED_RUN -> new ExploredRun();
            case EXPLORE_SERVICE,
                    EXPLORE_SPRING,
                    EXPLORE_OUTBOX,
                    FIND_KAFKA,
                    FIND_RABBITMQ,
                    FIND_REDIS,
                    FIND_JMS,
                    FIND_POSTGRES,
                    FIRST_RECORD_JUNIT,
                    EMBEDDED_KAFKA_SUITE -> throw new UnsupportedOperationException(this + " is a JUnit test");
            case ROUND_TRIP -> new RoundTrip(0);
            case ROUND_TRIP_AMONG_1000 -> new RoundTrip(1_000);
            case GROUP_JOIN -> new GroupJoin();
            case SHARE_GROUP_JOIN -> new ShareGroupJoin();
            case ACKNOWLEDGING -> new Acknowledging();
            case TRANSACTIONS -> new Transactions();
            case ZNODE_ROUND_TRIP -> new ZnodeRoundTrip();
            case SET_ROUND_TRIP -> new SetRoundTrip();
            case REDIS_FAILOVER -> new RedisFailover();
            case RATES_CLASSIC -> new MessageRates(AmqpQueue.CLASSIC);
            case RATES_QUORUM -> new MessageRates(AmqpQueue.QUORUM);
            case MILLION_CLASSIC -> new LongQueue(AmqpQueue.CLASSIC);
            case MILLION_QUORUM -> new LongQueue(AmqpQueue.QUORUM);
            case FAILOVER_OF_1000 -> new PartitionFailover();
            case PARTITIONS_10000 -> new ManyPartitions();
        };
    }

    /** {@return the name that the command line uses} */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
