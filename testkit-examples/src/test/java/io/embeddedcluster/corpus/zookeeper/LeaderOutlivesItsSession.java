package io.embeddedcluster.corpus.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/**
 * A leader never asks again whether it still leads. The twin asks before each batch, and its store refuses an older leader.
 *
 * @see <a href="https://github.com/apache/camel/pull/25611">apache/camel#25611</a>
 */
class LeaderOutlivesItsSession extends Coordinated {

    @ExploreTest
    void leadersDoNotTakeTurns(World world) {
        List<Long> terms = new CopyOnWriteArrayList<>();
        world.application("scheduler", 2, instance -> {
            CuratorFramework client = connect(instance);
            Consumer<Long> store = instance.guard("scheduled", term -> {
                synchronized (terms) {
                    if (isWrong || terms.stream().allMatch(earlier -> earlier <= term)) {
                        terms.add(term);
                    }
                }
            });
            AtomicLong term = new AtomicLong();
            return new Worker(
                    () -> {
                        work(30);
                        try {
                            term.set(isWrong && term.get() > 0 ? term.get() : elect(client));
                        } catch (KeeperException tryAgain) {
                            return;
                        }
                        if (term.get() > 0 && terms.size() < ORDERS.size()) {
                            store.accept(term.get());
                        }
                    },
                    client);
        });

        world.await().until("ten batches are scheduled", () -> terms.size() >= ORDERS.size());
        assertThat(terms).isSorted();
    }

    /** {@return the zxid with which this client has become the leader; 0 if another client leads} */
    private static long elect(CuratorFramework client) throws Exception {
        Stat leader = client.checkExists().forPath("/leader");
        if (leader == null) {
            client.create().withMode(CreateMode.EPHEMERAL).forPath("/leader");
            return 0;
        }
        return leader.getEphemeralOwner()
                        == client.getZookeeperClient().getZooKeeper().getSessionId()
                ? leader.getCzxid()
                : 0;
    }
}
