package io.embeddedcluster.corpus.zookeeper;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;

/**
 * The service creates its ephemeral znode only at its start.
 *
 * @see <a href="https://github.com/pinterest/memq/pull/55">pinterest/memq#55</a>
 */
class RegistrationIsNotRenewed extends Coordinated {

    @ExploreTest
    void serviceIsRegisteredWhileItWorks(World world, CuratorFramework registry) {
        Effects<String> served = world.effects("served");
        world.application("service", 1, instance -> {
            CuratorFramework client = connect(instance);
            AtomicInteger count = new AtomicInteger();
            AtomicBoolean isRegistered = new AtomicBoolean();
            return new Worker(
                    () -> {
                        try {
                            if (!isRegistered.get() || !isWrong) {
                                if (client.checkExists().forPath("/service") == null) {
                                    client.create()
                                            .orSetData()
                                            .withMode(CreateMode.EPHEMERAL)
                                            .forPath("/service");
                                }
                                isRegistered.set(true);
                            }
                        } catch (KeeperException tryAgain) {
                            return;
                        }
                        if (count.get() < ORDERS.size()) {
                            served.by(instance).add(ORDERS.get(count.getAndIncrement()));
                        }
                        work(20);
                    },
                    client);
        });

        world.await().until("the service has served all orders", () -> served.count() >= ORDERS.size());
        world.await().atMost(Duration.ofSeconds(10)).until("the service is registered", () -> isRegistered(registry));
    }

    private static boolean isRegistered(CuratorFramework registry) {
        try {
            return registry.checkExists().forPath("/service") != null;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
