package io.embeddedcluster.redis.junit;

/** How long the servers live, and which tests use them. */
public enum RedisScope {
    /** The same servers for all tests of the annotated class, and of its nested classes that do not declare their own. */
    CLASS,

    /** New servers for each test method. */
    METHOD,

    /**
     * The same servers for all classes and methods that ask for equal servers and run at the same time. When the last of them has ended, the servers
     * are closed, so the next class finds new and empty ones.
     */
    SHARED
}
