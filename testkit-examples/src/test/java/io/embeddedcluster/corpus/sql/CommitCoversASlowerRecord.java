package io.embeddedcluster.corpus.sql;

import static io.embeddedcluster.corpus.sql.Statements.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A pool stores the records, and the consumer commits behind the last stored record. So a fast record confirms a slower record that then fails.
 * The twin commits only up to the first failure.
 *
 * @see <a href="https://github.com/puppetlabs/puppetdb/pull/1972">puppetlabs/puppetdb#1972</a>
 *     The report differs: the acknowledgement of a JMS session covers the slower message.
 */
@EmbeddedCluster(topics = @Topic(name = "orders", partitions = 1))
class CommitCoversASlowerRecord extends Entry {

    @ExploreTest
    void eachOrderIsStored(World world, KafkaProducer<String, String> shop) {
        SqlLink db = Sql.postgres(world, "db", "create table shipments (order_id text primary key)");
        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));
        shop.flush();
        world.application("shipper", 1, instance -> {
            KafkaConsumer<String, String> consumer = Clients.ofOrders(instance.properties());
            ExecutorService pool = Executors.newCachedThreadPool();
            return new Worker(() -> handle(consumer, pool, instance.properties()), consumer, pool::shutdownNow);
        });

        Rows shipments = db.rows("select order_id from shipments");
        world.await().until("all orders are stored", () -> shipments.count() == ORDERS.size());
        assertThat(shipments.values()).containsExactlyInAnyOrderElementsOf(ORDERS);
    }

    private void handle(KafkaConsumer<String, String> consumer, ExecutorService pool, Properties addresses)
            throws InterruptedException {
        ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
        List<CompletableFuture<Boolean>> stores = new ArrayList<>();
        for (ConsumerRecord<String, String> order : orders) {
            if (stores.stream().allMatch(store -> store.getNow(true))) {
                stores.add(CompletableFuture.supplyAsync(() -> store(addresses, order.value()), pool));
                work(200);
            }
        }
        List<Boolean> results = stores.stream().map(CompletableFuture::join).toList();
        long doneCount = isWrong
                ? results.lastIndexOf(true) + 1
                : results.stream().takeWhile(isStored -> isStored).count();
        orders.partitions()
                .forEach(partition -> consumer.seek(
                        partition, orders.records(partition).get(0).offset() + doneCount));
        Clients.commit(consumer, orders);
    }

    private static boolean store(Properties addresses, String order) {
        try (Session session = Session.ofPostgres(addresses)) {
            session.transaction(sql -> update(sql, "insert into shipments values (?) on conflict do nothing", order));
            return true;
        } catch (SQLException | InterruptedException failed) {
            return false;
        }
    }
}
