package io.embeddedcluster.benchmark.peer;

import java.util.Arrays;
import java.util.Locale;

/** The peers, in the order of the columns. In each group of peers with the same size, the testkit comes first. */
public enum Peer {
    TESTKIT("testkit, 3 + 3", "testkit", Size.THREE_BROKERS),
    /** The testkit before it had workers. It runs only tests as users write them, because its internal classes differ. */
    RELEASE("testkit at " + Peer.RELEASE_COMMIT + ", 3 + 3", "testkit", Size.THREE_BROKERS),
    KAFKA("Kafka 4.4, 3 + 3", "kafka", Size.THREE_BROKERS),
    /** Kafka as a test would configure it to notice a dead broker soon. Only its failover is measured, because the rest is the same. */
    KAFKA_SHORT("Kafka 4.4 with short timeouts, 3 + 3", "kafka", Size.THREE_BROKERS),
    /** The engine {@code kafka} of the testkit. Only its start and its restarts are measured, because the rest is Kafka itself. */
    PROCESSES("Kafka 4.4 in processes, 3 + 3", "processes", Size.THREE_BROKERS),
    TESTKIT_ONE("testkit, 1 + 1", "testkit", Size.ONE_BROKER),
    KAFKA_ONE("Kafka 4.4, 1", "kafka", Size.ONE_BROKER),
    SPRING("spring-kafka-test, 1", "spring", Size.ONE_BROKER),
    QUORUM("testkit, ensemble of 3", "testkit-quorum", Size.ENSEMBLE),
    CURATOR("TestingCluster(3)", "curator", Size.ENSEMBLE),
    QUORUM_ONE("testkit, ensemble of 1", "testkit-quorum", Size.ONE_SERVER),
    CURATOR_ONE("TestingServer", "curator", Size.ONE_SERVER),
    REDIS("testkit, 3 masters + 3 replicas", "testkit-redis", Size.REDIS_CLUSTER),
    REDIS_PROCESSES("Redis in 6 processes", "jedis", Size.REDIS_CLUSTER),
    REDIS_ONE("testkit, 1 server", "testkit-redis", Size.REDIS_SERVER),
    REDIS_PROCESS("Redis in a process", "jedis", Size.REDIS_SERVER),
    JEDIS_MOCK("jedis-mock", "jedis-mock", Size.REDIS_SERVER),
    RABBIT("testkit, 3 nodes", "testkit-rabbitmq", Size.THREE_NODES),
    RABBIT_PROCESSES("RabbitMQ 4.2 in 3 processes", "amqp-client", Size.THREE_NODES),
    RABBIT_ONE("testkit, 1 node", "testkit-rabbitmq", Size.ONE_NODE),
    RABBIT_PROCESS("RabbitMQ 4.2 in a process", "amqp-client", Size.ONE_NODE),
    ARTEMIS("testkit, Artemis", "testkit-jms", Size.ARTEMIS),
    ARTEMIS_ALONE("Artemis alone", "artemis", Size.ARTEMIS),
    CLASSIC("testkit, ActiveMQ Classic", "testkit-jms", Size.CLASSIC),
    CLASSIC_ALONE("ActiveMQ Classic alone", "activemq", Size.CLASSIC),
    ROCKETMQ("testkit, 1 + 1", "testkit-rocketmq", Size.ROCKETMQ),
    ROCKETMQ_PROCESSES("RocketMQ 5.5 in 2 processes", "rocketmq", Size.ROCKETMQ),
    REGISTRY("testkit, 1 + 1 and a registry", "testkit-registry", Size.REGISTRY),
    APICURIO("Apicurio 2.3 in a process", "apicurio", Size.REGISTRY),
    POSTGRES("testkit, 3 + 3 and PostgreSQL", "testkit-sql", Size.DATABASE);

    /** The commit of {@link #RELEASE}. */
    public static final String RELEASE_COMMIT = "d65314a3";

    /** The system property with the folder into which the build unpacks the programs of the peers. */
    public static final String FOLDER = "peers.folder";

    /** The protocol of the clients. */
    public enum Protocol {
        KAFKA,
        ZOOKEEPER,
        REDIS,
        AMQP,
        JMS,
        ROCKETMQ,
        REGISTRY,
        SQL
    }

    /** The kind and the number of servers. */
    public enum Size {
        THREE_BROKERS(Protocol.KAFKA),
        ONE_BROKER(Protocol.KAFKA),
        ENSEMBLE(Protocol.ZOOKEEPER),
        ONE_SERVER(Protocol.ZOOKEEPER),
        REDIS_CLUSTER(Protocol.REDIS),
        REDIS_SERVER(Protocol.REDIS),
        THREE_NODES(Protocol.AMQP),
        ONE_NODE(Protocol.AMQP),
        ARTEMIS(Protocol.JMS),
        CLASSIC(Protocol.JMS),
        ROCKETMQ(Protocol.ROCKETMQ),
        REGISTRY(Protocol.REGISTRY),
        DATABASE(Protocol.SQL);

        private final Protocol protocol;

        Size(Protocol protocol) {
            this.protocol = protocol;
        }

        /** {@return the protocol of the clients} */
        public Protocol protocol() {
            return protocol;
        }

        /** {@return whether clients speak Kafka's protocol} */
        public boolean hasBrokers() {
            return protocol == Protocol.KAFKA;
        }

        /** {@return whether clients speak ZooKeeper's protocol} */
        public boolean hasZnodes() {
            return protocol == Protocol.ZOOKEEPER;
        }

        /** {@return whether clients speak the protocol of Redis} */
        public boolean hasKeys() {
            return protocol == Protocol.REDIS;
        }

        /** {@return whether clients speak the protocol of RabbitMQ} */
        public boolean hasQueues() {
            return protocol == Protocol.AMQP;
        }
    }

    private final String title;
    private final String classPath;
    private final Size size;

    Peer(String title, String classPath, Size size) {
        this.title = title;
        this.classPath = classPath;
        this.size = size;
    }

    /** {@return the title of the column} */
    public String title() {
        return title;
    }

    /** {@return the name of the POM in the folder {@code peers} that defines the class path, without its extension} */
    public String classPath() {
        return classPath;
    }

    /** {@return the size; only peers of the same size are compared} */
    public Size size() {
        return size;
    }

    /** {@return the testkit of the same size} */
    public Peer ours() {
        return Arrays.stream(values())
                .filter(peer -> peer.size == size)
                .findFirst()
                .orElseThrow();
    }

    /** {@return whether the servers run outside of the JVM, so that its threads and its heap do not show them} */
    public boolean hasProcesses() {
        return this == PROCESSES
                || this == REDIS_PROCESSES
                || this == REDIS_PROCESS
                || this == RABBIT_PROCESSES
                || this == RABBIT_PROCESS
                || this == ROCKETMQ_PROCESSES
                || this == APICURIO;
    }

    /** {@return the number of replicas of each partition} */
    public int replicationFactor() {
        return size == Size.THREE_BROKERS ? 3 : 1;
    }

    /** Starts new servers in this JVM, and returns when they serve clients. */
    public Servers start() throws Exception {
        return switch (this) {
            case TESTKIT, POSTGRES -> Testkit.start("embedded", 3, 3);
            case RELEASE -> throw new UnsupportedOperationException(this + " starts only in a JUnit test");
            case KAFKA -> KafkaTestKit.start(3, 3);
            case KAFKA_SHORT -> KafkaTestKit.startWithShortTimeouts();
            case PROCESSES -> Testkit.start("kafka", 3, 3);
            case TESTKIT_ONE -> Testkit.start("embedded", 1, 1);
            case KAFKA_ONE -> KafkaTestKit.start(1, 1);
            case SPRING -> new SpringBroker();
            case QUORUM -> Testkit.start("embedded", 0, 3);
            case CURATOR -> new CuratorCluster();
            case QUORUM_ONE -> Testkit.start("embedded", 0, 1);
            case CURATOR_ONE -> new CuratorServer();
            case REDIS -> TestkitRedis.start(true);
            case REDIS_PROCESSES -> RedisProcesses.start(true);
            case REDIS_ONE -> TestkitRedis.start(false);
            case REDIS_PROCESS -> RedisProcesses.start(false);
            case JEDIS_MOCK -> new JedisMock();
            case RABBIT -> TestkitRabbit.start(3);
            case RABBIT_PROCESSES -> RabbitProcesses.start(3);
            case RABBIT_ONE -> TestkitRabbit.start(1);
            case RABBIT_PROCESS -> RabbitProcesses.start(1);
            case ARTEMIS -> TestkitJms.start(true);
            case ARTEMIS_ALONE -> ArtemisAlone.start();
            case CLASSIC -> TestkitJms.start(false);
            case CLASSIC_ALONE -> ClassicAlone.start();
            case ROCKETMQ -> TestkitRocketMq.start();
            case ROCKETMQ_PROCESSES -> RocketMqProcesses.start();
            case REGISTRY -> Testkit.startWithRegistry();
            case APICURIO -> ApicurioProcess.start();
        };
    }

    /** {@return whether {@link #startWithTls()} works; larger clusters would not be equal, because Kafka's would also replicate over TLS} */
    public boolean hasTls() {
        return this == TESTKIT_ONE || this == KAFKA_ONE;
    }

    /** Starts a new broker in this JVM, to which clients connect with TLS. */
    public Servers startWithTls() throws Exception {
        return switch (this) {
            case TESTKIT_ONE -> Testkit.startWithTls();
            case KAFKA_ONE -> KafkaTestKit.startWithTls();
            default -> throw new UnsupportedOperationException(this + " has no TLS");
        };
    }

    /** {@return the name that the command line uses} */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
