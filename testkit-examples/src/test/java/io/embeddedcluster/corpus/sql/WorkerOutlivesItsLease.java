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

/**
 * A worker books its result although its lease has ended, and another worker has taken the job. The twin books only while the job has its lease.
 *
 * @see <a href="https://github.com/aegra/aegra/issues/502">aegra/aegra#502</a>
 *     The report differs: the old worker overwrites the result, and adds no row.
 */
@EmbeddedCluster
class WorkerOutlivesItsLease extends Entry {

    private static final long LEASE_MILLIS = 30_000;
    private static final String CLAIM = "update jobs set leased_until = ? where order_id ="
            + " (select order_id from jobs where leased_until < ? limit 1 for update skip locked)"
            + " returning order_id";

    @ExploreTest
    void eachOrderIsBookedOnce(World world) {
        SqlLink db = Sql.postgres(
                world,
                "db",
                "create table jobs (order_id text primary key, leased_until bigint)",
                "create table bookings (order_id text)",
                "insert into jobs select 'order-' || n, 0 from generate_series(1, 10) n");
        world.application("booker", 2, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            return Workers.periodic(() -> workOnce(session), session);
        });

        Rows bookings = db.rows("select order_id from bookings");
        world.await().until("all orders are booked", () -> bookings.count() >= ORDERS.size());
        assertThat(bookings.values()).containsExactlyInAnyOrderElementsOf(ORDERS);
    }

    private void workOnce(Session session) throws SQLException, InterruptedException {
        long nowMillis = System.currentTimeMillis();
        long endMillis = nowMillis + LEASE_MILLIS;
        for (String order : session.transaction(sql -> query(sql, CLAIM, endMillis, nowMillis))) {
            session.transaction(sql -> book(sql, order, endMillis));
        }
    }

    private int book(Connection sql, String order, long endMillis) throws SQLException {
        int count = update(sql, "insert into bookings values (?)", order);
        if (isWrong) {
            update(sql, "delete from jobs where order_id = ?", order);
        } else if (update(sql, "delete from jobs where order_id = ? and leased_until = ?", order, endMillis) == 0) {
            sql.rollback(); // another worker has the job
        }
        return count;
    }
}
