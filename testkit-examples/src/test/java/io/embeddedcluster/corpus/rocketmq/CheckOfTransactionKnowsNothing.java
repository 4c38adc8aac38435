package io.embeddedcluster.corpus.rocketmq;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * The shop believes that the broker asks only about transactions that have failed. But a commit is a one-way request, which can be lost. The twin
 * looks into its database.
 *
 * @see <a href="https://github.com/apache/rocketmq/issues/2840">apache/rocketmq#2840</a>
 */
@EmbeddedRocketMq(topics = "orders")
class CheckOfTransactionKnowsNothing extends Entry {

    @ExploreTest
    void eachSavedOrderIsShipped(World world) {
        Queue<String> requests = new ConcurrentLinkedQueue<>(ORDERS);
        Set<String> database = ConcurrentHashMap.newKeySet();
        Set<String> shipped = ConcurrentHashMap.newKeySet();
        world.application("shop", 1, instance -> {
            TransactionMQProducer producer = new TransactionMQProducer("shop");
            producer.setTopics(List.of("orders")); // so that the broker can ask a producer that has nothing to send
            producer.setTransactionListener(new Saving(
                    instance.guard("saved", database::add),
                    order -> isWrong
                            ? LocalTransactionState.ROLLBACK_MESSAGE
                            : database.contains(order)
                                    ? LocalTransactionState.COMMIT_MESSAGE
                                    : LocalTransactionState.UNKNOW));
            return Clients.shop(
                    instance,
                    producer,
                    requests,
                    order -> producer.sendMessageInTransaction(order, null).getLocalTransactionState()
                            == LocalTransactionState.COMMIT_MESSAGE);
        });
        world.application("shipper", 1, instance -> Clients.shipper(instance, instance.guard("shipped", shipped::add)));
        world.await().atMost(Clients.PATIENCE).until("all orders are shipped", () -> shipped.containsAll(ORDERS));
    }

    private record Saving(Consumer<String> save, Function<String, LocalTransactionState> check)
            implements TransactionListener {
        @Override
        public LocalTransactionState executeLocalTransaction(Message order, Object unused) {
            save.accept(Clients.text(order));
            return LocalTransactionState.COMMIT_MESSAGE;
        }

        @Override
        public LocalTransactionState checkLocalTransaction(MessageExt order) {
            return check.apply(Clients.text(order));
        }
    }
}
