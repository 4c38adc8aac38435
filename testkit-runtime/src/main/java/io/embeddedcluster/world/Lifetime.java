package io.embeddedcluster.world;

/** How long a cluster lives, and which tests use it. The annotation of each system has the attribute {@code lifetime}. */
public enum Lifetime {
    /**
     * One cluster for all tests of the annotated class, and of its nested classes that do not declare their own. The runs of a
     * {@code @ChaosTest} usually have their own clusters.
     */
    CLASS,

    /** One cluster for each test method. {@code @BeforeAll} and {@code @AfterAll} methods have none. */
    METHOD,

    /**
     * One cluster for all classes and methods that ask for an equal cluster. A class that injects faults shares its cluster with no class
     * that runs at the same time.
     *
     * <p>A Kafka cluster lives until the end of the test run, and the topics of its classes may differ. When a class begins, its topics are new and
     * empty, all nodes run, and no fault of an earlier class is in force. If two classes use the same topic name at the
     * same time, each class gets its own cluster. When no class uses the cluster, the testkit deletes the consumer
     * groups that have no members.
     *
     * <p>A cluster of another system is closed when the last of its classes has ended, so the next class finds a new and empty cluster.
     * Classes cannot share a ZeroMQ link, because only one socket can bind its endpoint.
     */
    SHARED
}
