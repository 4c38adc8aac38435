package io.embeddedcluster.corpus.zeromq;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import io.embeddedcluster.zeromq.ZeroMqLink;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/**
 * The shop gives the mailer some time to connect, and then publishes. The twin publishes its orders for each subscription that it gets.
 *
 * @see <a href="https://github.com/zeromq/azmq/issues/197">zeromq/azmq#197</a>
 */
@EmbeddedZeroMq(name = "orders")
class PublisherSleepsForItsSubscriber extends Entry {

    @ExploreTest
    void eachOrderIsMailed(World world, ZeroMqLink orders) {
        Set<String> mailed = ConcurrentHashMap.newKeySet();
        Worker shop = new Shop().start(orders.boundEndpoint());
        Worker mailer =
                Sockets.subscribe(socket -> Sockets.connectWithHeartbeats(socket, orders.endpoint()), mailed::add);
        try (shop;
                mailer) {
            world.await().until("all orders are mailed", () -> mailed.containsAll(ORDERS));
        }
    }

    private final class Shop {

        private boolean hasPublished;

        Worker start(String endpoint) {
            ZContext context = new ZContext();
            ZMQ.Socket socket = Sockets.open(context, SocketType.XPUB);
            socket.setXpubVerbose(true);
            socket.bind(endpoint);
            return new Worker(
                    () -> {
                        work(isWrong && !hasPublished ? 2_500 : 10);
                        if (isWrong ? !hasPublished : Sockets.hasNewSubscriber(socket)) {
                            ORDERS.forEach(socket::send);
                            hasPublished = true;
                        }
                    },
                    context);
        }
    }
}
