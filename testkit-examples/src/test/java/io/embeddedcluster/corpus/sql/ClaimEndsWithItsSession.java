package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.query;
import static io.embeddedcluster.corpus.sql.Statements.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.Connection;
import java.sql.SQLException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/**
 * A worker claims a job with an ephemeral znode, and books its result although its session has expired. The twin books only if it has deleted the job.
 *
 * @see <a href="https://github.com/apache/dolphinscheduler/issues/8110">apache/dolphinscheduler#8110</a>
 *     The report differs: a master starts the task again.
 */
@EmbeddedCluster(brokers = 0, quorum = 3)
class ClaimEndsWithItsSession extends Entry {

    @ExploreTest
    void eachOrderIsBookedOnce(World world) {
        SqlLink db = Sql.postgres(
                world,
                "db",
                "create table jobs (order_id text primary key)",
                "create table bookings (order_id text)",
                "insert into jobs select 'order-' || n from generate_series(1, 10) n");
        world.application("booker", 2, instance -> {
            CuratorFramework claims = CuratorFrameworkFactory.newClient(
                    instance.properties().getProperty("quorum.connect"), new RetryOneTime(100));
            claims.start();
            Session session = Session.ofPostgres(instance.properties());
            return Workers.periodic(() -> workOnce(claims, session), claims, session);
        });

        Rows jobs = db.rows("select order_id from jobs");
        world.await().until("no job is left", () -> jobs.count() == 0);
        assertThat(db.rows("select order_id from bookings").values()).containsExactlyInAnyOrderElementsOf(ORDERS);
    }

    private void workOnce(CuratorFramework claims, Session session) throws Exception {
        try {
            if (claim(claims)) {
                for (String order : session.transaction(sql -> query(sql, "select order_id from jobs limit 1"))) {
                    session.transaction(sql -> book(sql, order));
                }
            }
        } catch (KeeperException lost) {
            // The next round tries again.
        }
    }

    private static boolean claim(CuratorFramework claims) throws Exception {
        Stat owner = claims.checkExists().forPath("/jobs");
        if (owner == null) {
            claims.create().withMode(CreateMode.EPHEMERAL).forPath("/jobs");
        }
        return owner == null
                || owner.getEphemeralOwner()
                        == claims.getZookeeperClient().getZooKeeper().getSessionId();
    }

    private int book(Connection sql, String order) throws SQLException {
        boolean hasJob = update(sql, "delete from jobs where order_id = ?", order) == 1;
        return hasJob || isWrong ? update(sql, "insert into bookings values (?)", order) : 0;
    }
}
