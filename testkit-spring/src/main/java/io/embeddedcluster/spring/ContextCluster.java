package io.embeddedcluster.spring;

import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.cache.DefaultCacheAwareContextLoaderDelegate;
import org.springframework.test.context.support.DefaultTestContext;

/**
 * The cluster of one application context.
 *
 * <p>Threading: any thread.
 *
 * @param configuration the key by which Spring keeps the context
 */
record ContextCluster(StoredCluster<?> stored, MergedContextConfiguration configuration) implements AutoCloseable {

    /**
     * Keeps the application running while test classes use other contexts. Otherwise Spring 7 would pause the application, and its
     * listeners would leave their groups. If a test has killed the group coordinator, such a listener remains a member. When the listener
     * returns, the group waits 45 seconds for the old member. Spring does not pause a context that a class uses, so this method registers a
     * class as a user.
     */
    void keepApplicationRunning() {
        new DefaultTestContext(ContextCluster.class, configuration, new DefaultCacheAwareContextLoaderDelegate())
                .getApplicationContext();
    }

    /** Closes the context with its clusters, as {@code @DirtiesContext} does. */
    void closeContext() {
        new DefaultCacheAwareContextLoaderDelegate().closeContext(configuration, HierarchyMode.EXHAUSTIVE);
    }

    @Override
    public void close() {
        stored.close();
    }
}
