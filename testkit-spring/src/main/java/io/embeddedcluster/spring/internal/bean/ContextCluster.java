package io.embeddedcluster.spring.internal.bean;

import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
public record ContextCluster(StoredCluster<?> stored, MergedContextConfiguration configuration)
        implements AutoCloseable {

    private static final Set<StoredCluster<?>> RUNNING = ConcurrentHashMap.newKeySet();

    /** The test classes whose contexts the testkit has closed since the last start of a context. */
    private static final Set<Class<?>> CLOSED = ConcurrentHashMap.newKeySet();

    /** Notes that the cluster runs. */
    public ContextCluster {
        RUNNING.add(stored);
        CLOSED.clear();
    }

    /** {@return false if the context of a test class certainly does not run} Spring cannot say this without starting the context. */
    public static boolean mayRun(Class<?> testClass) {
        return !RUNNING.isEmpty() && !CLOSED.contains(testClass);
    }

    /**
     * Keeps the application running while test classes use other contexts. Otherwise Spring 7 would pause the application, and its
     * listeners would leave their groups. If a test has killed the group coordinator, such a listener remains a member. When the listener
     * returns, the group waits 45 seconds for the old member. Spring does not pause a context that a class uses, so this method registers a
     * class as a user.
     */
    public void keepApplicationRunning() {
        new DefaultTestContext(ContextCluster.class, configuration, new DefaultCacheAwareContextLoaderDelegate())
                .getApplicationContext();
    }

    /** Closes the context with its clusters, as {@code @DirtiesContext} does. */
    public void closeContext(Class<?> testClass) {
        new DefaultCacheAwareContextLoaderDelegate().closeContext(configuration, HierarchyMode.EXHAUSTIVE);
        CLOSED.add(testClass);
    }

    @Override
    public void close() {
        RUNNING.remove(stored);
        stored.close();
    }
}
