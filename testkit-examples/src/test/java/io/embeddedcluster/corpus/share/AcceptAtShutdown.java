package io.embeddedcluster.corpus.share;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;

/**
 * At its shutdown, the consumer leaves a batch unfinished, and commits, which accepts the whole batch.
 * The twin only closes its consumer, which releases the batch.
 *
 * @see <a href="https://github.com/thomhurst/Dekaf/issues/3030">thomhurst/Dekaf#3030</a>
 *     The report differs: the client itself commits when it closes, after the work has thrown an exception.
 */
class AcceptAtShutdown extends ShareShipper {

    @Override
    AutoCloseable start(KafkaShareConsumer<String, String> consumer, Consumer<String> shipping) {
        AtomicBoolean isClosing = new AtomicBoolean();
        Worker worker = new Worker(
                () -> {
                    while (!isClosing.get()) {
                        Iterator<ConsumerRecord<String, String>> orders =
                                consumer.poll(Clients.POLL).iterator();
                        while (orders.hasNext() && !isClosing.get()) {
                            work(10);
                            shipping.accept(orders.next().value());
                        }
                    }
                },
                consumer,
                () -> {
                    if (isWrong && isClosing.get()) {
                        consumer.commitSync();
                    }
                });
        return () -> {
            isClosing.set(true);
            worker.close();
        };
    }
}
