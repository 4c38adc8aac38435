package io.embeddedcluster.corpus.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.StandardLockInternalsDriver;
import org.apache.zookeeper.KeeperException;

/**
 * The holder of a lock writes to a store that does not know the lock. The twin's store refuses a write whose basis is stale.
 *
 * @see <a href="https://github.com/vespa-engine/vespa/pull/3340">vespa-engine/vespa#3340</a>
 *     The report differs: the write goes to ZooKeeper itself.
 */
class LockWithoutFencing extends Coordinated {

    @ExploreTest
    void eachNumberIsIssuedOnce(World world) {
        List<Integer> issued = new CopyOnWriteArrayList<>();
        world.application("issuer", 2, instance -> {
            CuratorFramework client = connect(instance);
            Consumer<Integer> store = instance.guard("issued", number -> {
                synchronized (issued) {
                    // tag::mistake[]
                    if (isWrong) {
                        issued.add(number);
                    } else if (number == issued.size()) { // the store refuses a stale number
                        issued.add(number);
                    }
                    // end::mistake[]
                }
            });
            return new Worker(
                    () -> {
                        work(10);
                        InterProcessMutex lock = new InterProcessMutex(client, "/lock", new RepeatingDriver());
                        try {
                            if (issued.size() < ORDERS.size() && lock.acquire(1, TimeUnit.SECONDS)) {
                                store.accept(issued.size());
                                lock.release();
                            }
                        } catch (KeeperException tryAgain) {
                            work(100);
                        }
                    },
                    client);
        });

        world.await().until("ten numbers are issued", () -> issued.size() >= ORDERS.size());
        world.await().isRecovered();
        assertThat(issued).doesNotHaveDuplicates();
    }

    private static final class RepeatingDriver extends StandardLockInternalsDriver {
        @Override
        public String createsTheLock(CuratorFramework client, String path, byte[] data) throws Exception {
            return untilCreated(() -> super.createsTheLock(client, path, data));
        }
    }
}
