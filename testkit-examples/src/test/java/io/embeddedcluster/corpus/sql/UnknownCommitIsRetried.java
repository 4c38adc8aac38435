package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.query;
import static io.embeddedcluster.corpus.sql.Statements.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * A cashier looks for a duplicate only before its retry, although a failed COMMIT can have taken effect.
 * The report is about a Go client of Dolt.
 *
 * @see <a href="https://github.com/gastownhall/beads/pull/4462">gastownhall/beads#4462</a>
 */
@EmbeddedCluster(topics = @Topic(name = "orders"))
class UnknownCommitIsRetried extends Entry {

    @ExploreTest
    void eachOrderIsChargedOnce(World world, KafkaProducer<String, String> shop) throws Exception {
        SqlLink db = Sql.postgres(
                world,
                "db",
                "create table paid (order_id text primary key)",
                "create table account (balance int)",
                "insert into account values (1000)");
        world.application("cashier", 1, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            return Workers.ofOrders(instance.properties(), order -> handle(session, order), session);
        });

        Topics.place(shop, ORDERS);

        await().atMost(Duration.ofMinutes(1))
                .until(() -> db.rows("select order_id from paid").count() == ORDERS.size());
        assertThat(db.rows("select balance::text from account").values()).containsExactly("900");
    }

    private void handle(Session session, String order) throws SQLException, InterruptedException {
        List<String> paid = session.transaction(sql -> query(sql, "select 1 from paid where order_id = ?", order));
        if (paid.isEmpty()) {
            try {
                session.transaction(sql -> charge(sql, order));
            } catch (SQLException failed) {
                session.transaction(sql -> charge(sql, order));
            }
        }
    }

    private int charge(Connection sql, String order) throws SQLException {
        boolean isNew = update(sql, "insert into paid values (?) on conflict do nothing", order) == 1;
        return isWrong || isNew ? update(sql, "update account set balance = balance - 10") : 0;
    }
}
