package io.embeddedcluster.internal.junit.cluster;

import io.embeddedcluster.world.RunningCluster;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/**
 * The clusters that test classes share, one after another or at the same time. A class gets a cluster that matches its description, with
 * its own contents, such as topics. If another class uses contents of the same name at that time, or if one of the two classes injects faults, one more cluster is started. When no class
 * uses a cluster any more, its nodes are restarted and its contents are deleted.
 *
 * <p>Threading: any thread.
 */
@SuppressWarnings("deprecation")
public final class SharedClusters<C extends RunningCluster> implements AutoCloseable, Store.CloseableResource {

    private final List<Shared<C>> clusters = new ArrayList<>();

    /**
     * Gives a class the use of a cluster until it closes the loan.
     *
     * @param isAlone whether no other class may use the cluster at the same time
     * @throws ExtensionConfigurationException if a value is not allowed
     */
    public Loan<C> lend(ClusterSpec<C> spec, boolean isAlone) {
        Shared<C> shared = take(spec, isAlone);
        boolean isOpen = false;
        try {
            StoredCluster<C> stored = shared.open(spec);
            isOpen = true;
            return new Loan<>(stored, () -> giveBack(shared));
        } finally {
            if (!isOpen) {
                giveBack(shared);
            }
        }
    }

    private synchronized Shared<C> take(ClusterSpec<C> spec, boolean isAlone) {
        Shared<C> shared = clusters.stream()
                .filter(cluster -> cluster.suits(spec))
                .filter(cluster -> cluster.users == 0 || !(isAlone || cluster.isReserved))
                .findFirst()
                .orElseGet(() -> {
                    Shared<C> another = new Shared<>(spec.withoutContents());
                    clusters.add(another);
                    return another;
                });
        shared.users++;
        shared.isReserved = isAlone;
        shared.contentNames.addAll(spec.contentNames());
        return shared;
    }

    private void giveBack(Shared<C> shared) {
        synchronized (this) {
            if (--shared.users > 0) {
                return;
            }
            clusters.remove(shared); // no class may get it during the repair
        }
        if (shared.empty()) {
            synchronized (this) {
                shared.contentNames.clear();
                clusters.add(shared);
            }
        }
    }

    @Override
    public synchronized void close() {
        clusters.forEach(Shared::close);
        clusters.clear();
    }

    /** The use of a cluster by one class. Closing it gives the cluster back. */
    public record Loan<C extends RunningCluster>(StoredCluster<C> stored, Runnable giveBack)
            implements AutoCloseable, Store.CloseableResource {

        @Override
        public void close() {
            giveBack.run();
        }
    }

    /** One cluster. The lock of {@link SharedClusters} guards its users and names, and its own lock guards the cluster. */
    private static final class Shared<C extends RunningCluster> {

        private final ClusterSpec<C> spec;
        private final Set<String> contentNames = new HashSet<>();
        private int users;
        private boolean isReserved;
        private @Nullable StoredCluster<C> stored;

        Shared(ClusterSpec<C> spec) {
            this.spec = spec;
        }

        boolean suits(ClusterSpec<C> asked) {
            return spec.equals(asked.withoutContents())
                    && asked.contentNames().stream().noneMatch(contentNames::contains);
        }

        synchronized StoredCluster<C> open(ClusterSpec<C> asked) {
            if (stored == null) {
                stored = StoredCluster.start(asked);
                return stored;
            }
            try {
                asked.createContents(stored.cluster());
                return stored;
            } catch (IllegalArgumentException e) {
                throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
            }
        }

        /** {@return whether the next class can use the cluster; a cluster that cannot be repaired is closed} */
        synchronized boolean empty() {
            if (stored == null) {
                return false;
            }
            try {
                stored.nodes().recover();
                spec.empty(stored.cluster());
                return true;
            } catch (RuntimeException beyondRepair) {
                close();
                return false;
            }
        }

        synchronized void close() {
            if (stored != null) {
                stored.close();
            }
        }
    }
}
