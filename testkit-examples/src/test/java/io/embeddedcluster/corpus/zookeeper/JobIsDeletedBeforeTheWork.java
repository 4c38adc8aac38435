package io.embeddedcluster.corpus.zookeeper;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;

/**
 * The worker deletes the znode of a job to claim the job.
 *
 * @see <a href="https://github.com/googlearchive/firebase-work-queue/issues/3">googlearchive/firebase-work-queue#3</a>
 *     The report differs: its queue is in Firebase, and it warns of the loss without an incident.
 */
class JobIsDeletedBeforeTheWork extends Coordinated {

    @ExploreTest
    void eachJobIsDone(World world, CuratorFramework shop) throws Exception {
        Effects<String> queued = world.effects("queued");
        Effects<String> done = world.effects("done");
        for (String order : ORDERS) {
            shop.create().creatingParentsIfNeeded().forPath("/jobs/" + order);
            queued.add(order);
        }

        world.application("worker", 1, instance -> {
            CuratorFramework client = connect(instance);
            return new Worker(
                    () -> {
                        try {
                            for (String job : client.getChildren().forPath("/jobs")) {
                                if (isWrong) {
                                    client.delete().quietly().forPath("/jobs/" + job);
                                }
                                done.by(instance).add(job);
                                if (!isWrong) {
                                    client.delete().quietly().forPath("/jobs/" + job);
                                }
                            }
                        } catch (KeeperException tryAgain) {
                            return;
                        }
                        work(50);
                    },
                    client);
        });

        world.await().until("all jobs are done", () -> done.count() >= ORDERS.size());
        done.check().atLeastOnce(queued);
    }
}
