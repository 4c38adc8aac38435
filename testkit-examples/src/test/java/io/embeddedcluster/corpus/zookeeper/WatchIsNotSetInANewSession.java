package io.embeddedcluster.corpus.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;

/**
 * The application sets its watch again only when the watch fires. The twin also does so after a reconnect.
 *
 * @see <a href="https://github.com/apache/hive/pull/2920">apache/hive#2920</a>
 */
class WatchIsNotSetInANewSession extends Coordinated {

    @ExploreTest
    void lastConfigIsApplied(World world, CuratorFramework operator) throws Exception {
        operator.create().forPath("/config", new byte[0]);
        AtomicReference<String> applied = new AtomicReference<>();
        world.application("service", 1, instance -> {
            CuratorFramework client = connect(instance);
            AtomicBoolean isStale = new AtomicBoolean(true);
            client.getConnectionStateListenable()
                    .addListener((same, state) -> isStale.compareAndSet(false, !isWrong && state.isConnected()));
            Watcher watcher = event -> isStale.compareAndSet(false, event.getType() != Watcher.Event.EventType.None);
            Consumer<String> applying = instance.guard("applied", applied::set);
            return new Worker(
                    () -> {
                        try {
                            if (isStale.getAndSet(false)) {
                                applying.accept(new String(
                                        client.getData().usingWatcher(watcher).forPath("/config"), UTF_8));
                            }
                        } catch (KeeperException tryAgain) {
                            isStale.set(true);
                        }
                        work(5);
                    },
                    client);
        });

        for (String config : ORDERS) {
            operator.setData().forPath("/config", config.getBytes(UTF_8));
            world.await().until("the config is applied", () -> config.equals(applied.get()));
        }
    }
}
