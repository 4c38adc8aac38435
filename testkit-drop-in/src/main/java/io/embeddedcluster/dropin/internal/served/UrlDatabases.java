package io.embeddedcluster.dropin.internal.served;

import java.lang.reflect.Field;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.testcontainers.containers.ContainerState;

/**
 * Keeps the databases of {@code jdbc:tc:} URLs while a test has faults. The driver of Testcontainers stops a database when its last connection closes,
 * and starts an empty database for the next connection. So a fault that closes all connections would also delete the rows that prove a bug.
 *
 * <p>Threading: any thread.
 */
public final class UrlDatabases {
    private static final String DRIVER = "org.testcontainers.jdbc.ContainerDatabaseDriver";
    private static final boolean HAS_DRIVER = Settings.has(DRIVER);
    private static final AtomicInteger KEEPERS = new AtomicInteger();

    private UrlDatabases() {}

    /** The connections of one container, which the driver takes for open while the database is kept. */
    private static final class Connections extends AbstractSet<Object> {
        private final Set<Object> open = ConcurrentHashMap.newKeySet();

        /** Whether the driver will never stop the container: it has been kept after its last connection, or its init script has failed. */
        private volatile boolean isLeftOver = true;

        @Override
        public boolean add(Object connection) {
            isLeftOver = false;
            return open.add(connection);
        }

        @Override
        public Iterator<Object> iterator() {
            return open.iterator();
        }

        @Override
        public int size() {
            return open.size();
        }

        /** The driver asks after each close, unless the URL has {@code TC_DAEMON=true}. */
        @Override
        public boolean isEmpty() {
            boolean isKept = KEEPERS.get() > 0;
            isLeftOver = isKept && open.isEmpty();
            return !isKept && open.isEmpty();
        }
    }

    /** Call this method on the thread that starts a container. The driver starts its containers under the lock of their map. */
    public static void containerStarts(String id) {
        if (HAS_DRIVER && Thread.holdsLock(containersByUrl())) {
            mapOfDriver("containerConnections").putIfAbsent(id, new Connections());
        }
    }

    // Reference databases#data-between-runs: Testcontainers discards the database of a `jdbc:tc:` URL when its last
    // connection closes, which a fault can cause. So the testkit keeps this database until the test ends, or until its
    // Spring context closes. It does so in an exploration, and in a test that declares a cluster or [injects faults
    // through the class `DropIn`](../drop-in.md#add-faults).
    /** {@return a function that ends the keeping} It stops the databases that the driver would have stopped, so the next test begins as without faults. */
    static Runnable keep() {
        KEEPERS.incrementAndGet();
        return () -> {
            if (KEEPERS.decrementAndGet() == 0 && HAS_DRIVER) {
                Map<String, Object> containers = containersByUrl();
                synchronized (containers) {
                    Map.copyOf(containers).forEach((url, container) -> stopIfLeftOver(url, (ContainerState) container));
                }
            }
        };
    }

    private static void stopIfLeftOver(String url, ContainerState container) {
        if (mapOfDriver("containerConnections").get(container.getContainerId()) instanceof Connections connections
                && connections.isLeftOver
                && connections.open.isEmpty()) {
            try {
                Class.forName(DRIVER).getMethod("killContainer", String.class).invoke(null, url);
            } catch (ReflectiveOperationException other) {
                throw Settings.misfit("Testcontainers", other);
            }
        }
    }

    private static Map<String, Object> containersByUrl() {
        return mapOfDriver("jdbcUrlContainerCache");
    }

    @SuppressWarnings("unchecked") // Both maps have texts as keys.
    private static Map<String, Object> mapOfDriver(String name) {
        try {
            Field field = Class.forName(DRIVER).getDeclaredField(name);
            field.setAccessible(true);
            return (Map<String, Object>) field.get(null);
        } catch (ReflectiveOperationException other) {
            throw Settings.misfit("Testcontainers", other);
        }
    }
}
