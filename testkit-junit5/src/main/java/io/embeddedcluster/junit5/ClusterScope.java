package io.embeddedcluster.junit5;

/**
 * The older name of {@link io.embeddedcluster.world.Lifetime}, for one system. Use the attribute {@code lifetime}.
 *
 * @hidden
 */
public enum ClusterScope {
    /** One cluster for all tests of the annotated class, and of its nested classes that do not declare their own. */
    CLASS,

    /** One cluster for each test method. {@code @BeforeAll} and {@code @AfterAll} methods have none. */
    METHOD,

    /**
     * One cluster for all classes and methods of the test run that ask for an equal cluster. Their topics may differ. It is closed at the
     * end of the run.
     *
     * <p>When a class begins, its topics are new and empty, all nodes run, and no fault of an earlier class is in force. If two classes run
     * at the same time, and use the same topic name, or one of them injects faults, each gets its own cluster.
     */
    SHARED
}
