package io.embeddedcluster.corpus.sql;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** The threads of the applications. They try again after an error of the database or a failed send. */
final class Workers {

    private static final long PAUSE_MILLIS = 200;

    private Workers() {}

    /** {@return a worker that commits the offset of an order only after the handler has returned} */
    static Worker ofOrders(Properties addresses, Handler handler, AutoCloseable... clients) {
        return of(Clients.ofOrders(addresses), handler, clients);
    }

    /** {@return the same with a consumer that has subscribed already} */
    static Worker of(KafkaConsumer<String, String> consumer, Handler handler, AutoCloseable... clients) {
        return new Worker(
                () -> poll(consumer, handler),
                Stream.concat(Stream.of(consumer), Stream.of(clients)).toArray(AutoCloseable[]::new));
    }

    private static void poll(KafkaConsumer<String, String> consumer, Handler handler) throws InterruptedException {
        ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
        try {
            for (ConsumerRecord<String, String> order : orders) {
                handler.handle(order.value());
            }
            Clients.commit(consumer, orders);
        } catch (SQLException | ExecutionException failed) {
            Clients.rewind(consumer, orders);
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    static Worker periodic(Worker.Step round, AutoCloseable... clients) {
        return new Worker(
                () -> {
                    try {
                        round.run();
                    } catch (SQLException | ExecutionException failed) {
                        // The next round tries again.
                    }
                    Thread.sleep(PAUSE_MILLIS);
                },
                clients);
    }

    /** The work for one order, which can come more than once. */
    interface Handler {
        void handle(String order) throws SQLException, ExecutionException, InterruptedException;
    }
}
