package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.update;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A consumer stores the newest status, and relies on the order of its partition. But its write can arrive after the writes of the next owner.
 * The twin replaces only an older status.
 *
 * @see <a href="https://github.com/evolution-gaming/kafka-flow/pull/828">evolution-gaming/kafka-flow#828</a>
 *     The report differs: the former owner overwrites a snapshot.
 */
@EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
class FormerOwnerOverwritesAStatus extends Entry {

    @ExploreTest
    void lastStatusStays(World world, KafkaProducer<String, String> shop) {
        SqlLink db = Sql.postgres(world, "db", "create table status (step int)", "insert into status values (0)");
        world.application("tracker", 2, instance -> {
            Session session = Session.ofPostgres(instance.properties());
            String statement = "update status set step = ?" + (isWrong ? " where ? > 0" : " where step < ?");
            Properties oneByOne = new Properties();
            oneByOne.putAll(instance.properties());
            oneByOne.put("max.poll.records", "1");
            return Workers.ofOrders(
                    oneByOne,
                    step -> session.transaction(
                            sql -> update(sql, statement, Integer.valueOf(step), Integer.valueOf(step))),
                    session);
        });
        IntStream.rangeClosed(1, 10).forEach(step -> shop.send(new ProducerRecord<>("orders", String.valueOf(step))));

        Rows status = db.rows("select step from status");
        world.await().until("the status is the last step", () -> status.values().equals(List.of("10")));
    }
}
