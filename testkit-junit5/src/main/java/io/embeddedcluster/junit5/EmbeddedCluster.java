package io.embeddedcluster.junit5;

import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.junit.WorldResource;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class, or one test method, a running cluster.
 *
 * <p>Subclasses inherit the annotation, and each subclass gets its own cluster. A nested class without the annotation uses the cluster of
 * the enclosing class. A method with the annotation gets its own cluster. You can also put the annotation on an annotation that you define.
 * An annotation inherits what it does not set from the annotations of base classes and enclosing classes. For several clusters in one
 * test, repeat the annotation with different {@link #name() names}.
 *
 * <p>The extension injects these types as parameters of constructors, test methods and lifecycle methods, and into fields marked
 * {@link WorldResource}:
 *
 * <ul>
 *   <li>{@link io.embeddedcluster.Cluster} and {@link io.embeddedcluster.fault.kafka.Faults}
 *   <li>{@link io.embeddedcluster.Broker} or {@link io.embeddedcluster.QuorumNode}, if the cluster has only one
 *   <li>{@code KafkaProducer<K, V>}: idempotent, {@code acks=all}, with serializers for the type arguments
 *   <li>{@code KafkaConsumer<K, V>}: reads from the earliest offset in its own group, with deserializers for the type arguments
 *   <li>{@code KafkaShareConsumer<K, V>}: the same in a share group, with kafka-clients 4.1 or newer
 *   <li>Kafka's {@code Admin}
 *   <li>{@code ZooKeeper}, connected
 *   <li>{@code CuratorFramework}: started and connected, with a session timeout of 10 seconds; it retries for longer than an election takes
 *   <li>{@code ToxiproxyClient} of toxiproxy-java: its server has a proxy for each link of the cluster; all clients of one test use the
 *       same server
 * </ul>
 *
 * <p>Each parameter and each field gets its own client. {@link ClientConfig} changes the configs of the client. Clients are closed before
 * the cluster.
 *
 * <p>If a test, a lifecycle method, a constructor or a dynamic test fails, its exception gets a suppressed exception with the state of the
 * cluster, its seed, the last events, and what the test did to the cluster. If a node has a defect, the running test fails.
 *
 * <p>The cluster starts before the first test that is not disabled, or earlier if something is injected earlier. A wrong annotation fails
 * the test before anything starts.
 *
 * <p>JUnit's configuration parameters {@code embeddedcluster.brokers}, {@code embeddedcluster.quorum}, {@code embeddedcluster.seed} and
 * {@code embeddedcluster.engine} set the defaults for these attributes. They come from {@code junit-platform.properties} or from {@code -D}.
 *
 * <p>A property of jqwik, and its lifecycle methods, can only get a {@code Cluster}, and only as a parameter. The package
 * {@code io.embeddedcluster.junit5.jqwik} says more.
 *
 * <p>In a {@code @SpringBootTest}, with {@code testkit-spring} on the class path, the cluster belongs to the application context, and lives
 * as long as Spring keeps the context. The annotation must then be on the class, without a {@link #lifetime()}.
 *
 * <p>Tests may run in parallel. A test whose class injects faults has its cluster alone while it runs. The package
 * {@code io.embeddedcluster.world.junit} has the exact rules for parallel tests and inherited attributes.
 */
@Documented
@Inherited
@Repeatable(EmbeddedClusters.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(EmbeddedClusterExtension.class)
public @interface EmbeddedCluster {

    /** The default of a number: the value of its configuration parameter or, without one, the default that the attribute names. */
    int CONFIGURED = Integer.MIN_VALUE;

    /**
     * {@return a word in lower case that is unique among the Kafka clusters of the test, such as {@code east}. The nodes then
     * have names such as {@code east-broker-1}, and {@link ClusterName} selects the cluster for a parameter or field.}
     * {@link io.embeddedcluster.ClusterBuilder#name} has the rules for several clusters in one world.
     *
     * <p>An annotation on a method or a subclass inherits only from the outer annotation with the same name. So it can change one cluster, or
     * add a cluster with a new name.
     *
     * <p>Spring tests and {@link ClusterTemplate} refuse a cluster with a name. A property of jqwik refuses a second cluster.
     */
    String name() default "";

    /** {@return the number of brokers; the default is {@code embeddedcluster.brokers}, or else 1} */
    int brokers() default CONFIGURED;

    /** {@return the node id of the first broker; the ids of the others follow. Kafka's own embedded clusters begin at 0} */
    int firstBrokerId() default 1;

    /**
     * {@return the number of quorum nodes; the default is {@code embeddedcluster.quorum}, or else 1, but 0 with a
     * {@link #quorumConnectString()}}
     */
    int quorum() default CONFIGURED;

    /** {@return the number of additional quorum nodes without a vote} */
    int observers() default 0;

    /**
     * {@return the number of zones, at most one for each broker. Brokers take the racks {@code a}, {@code b}, {@code c} and so on in turn, and
     * so do quorum nodes. {@code cluster.zone("a")} returns the nodes of a rack.} {@link io.embeddedcluster.ClusterBuilder#zones} has the rules.
     */
    int zones() default 0;

    /**
     * {@return the addresses of running ZooKeeper servers for the brokers to use, as {@code host:port} joined by commas. The cluster then
     * has no {@link #quorum()} of its own. No other Kafka cluster may use these servers.}
     * {@link io.embeddedcluster.ClusterBuilder#quorumConnectString} has the rules.
     */
    String quorumConnectString() default "";

    /**
     * {@return the topics that exist from the start}
     *
     * <p>For Kafka Streams, declare the input and output topics here. Kafka Streams creates its internal topics itself.
     */
    Topic[] topics() default {};

    /**
     * {@return configs of the brokers, each as {@code key=value}: for all brokers, as in {@code auto.create.topics.enable=false}, or for
     * one broker, as in {@code broker-2.broker.rack=b}} The prefix never has the {@link #name() name} of the cluster.
     */
    String[] brokerConfig() default {};

    /** {@return configs of all quorum nodes, each as {@code key=value}, named as in ZooKeeper's {@code zoo.cfg}} */
    String[] quorumConfig() default {};

    /** {@return whether the cluster has a schema registry; this needs the module {@code testkit-schema-registry}} */
    boolean schemaRegistry() default false;

    /** {@return configs of the schema registry, each as {@code key=value}} */
    String[] schemaRegistryConfig() default {};

    /**
     * {@return the release of Kafka that clients see: {@code 2.8}, {@code 3.0} to {@code 3.9}, or {@code 4.0} to {@code 4.4},
     * which is the default. The brokers offer only the APIs, versions and features of this release.}
     */
    String kafkaVersion() default "";

    /**
     * {@return how clients connect to the brokers. The cluster makes the certificates, and injected clients need no further settings. For
     * other clients, {@code cluster.clientProperties()} has them.}
     */
    SecurityProtocol security() default SecurityProtocol.PLAINTEXT;

    /**
     * {@return the protocols of further listeners, for clients that connect in another way than {@link #security()} says. {@code
     * cluster.listener(protocol)} has their addresses and settings. Injected clients do not use them.}
     */
    SecurityProtocol[] extraListeners() default {};

    /**
     * {@return the users as which clients can log in. If clients must log in and there are no users, the cluster makes one. Injected clients
     * log in as the first user.}
     */
    User[] users() default {};

    /** {@return configs for all {@link #topics()}, each as {@code key=value}; the configs of a topic override them} */
    String[] topicDefaults() default {};

    /**
     * {@return whether the nodes record what clients ask and are answered. Then {@code cluster.check()} also checks the delivery of records,
     * and the failure of a test begins with what the history shows. {@code embeddedcluster.history=true} switches this on for all tests.}
     */
    boolean history() default false;

    /** {@return the seed of all random choices in the cluster; 0 for {@code embeddedcluster.seed}, or else a random seed} */
    long seed() default 0;

    /**
     * {@return the engine, which decides which servers run; the default is {@code embeddedcluster.engine}, or else {@code embedded} for the
     * servers of the testkit}
     */
    String engine() default "";

    /** {@return how long the cluster lives; on a method, only {@link Lifetime#SHARED} makes a difference} */
    Lifetime lifetime() default Lifetime.CLASS;
}
