package io.embeddedcluster.corpus.zeromq;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import io.embeddedcluster.zeromq.ZeroMqLink;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/**
 * The board repeats the state of all orders again and again, so a lost message does no harm. But the display never notices a connection that has fallen
 * silent. The twin sends heartbeats.
 *
 * @see <a href="https://github.com/zeromq/libzmq/issues/1199">zeromq/libzmq#1199</a>
 */
@EmbeddedZeroMq(name = "board")
class SubscriberGoesDeaf extends Entry {

    @ExploreTest
    void displayShowsEachOrder(World world, ZeroMqLink board) {
        Set<String> shown = ConcurrentHashMap.newKeySet();
        ZContext context = new ZContext();
        ZMQ.Socket publisher = Sockets.open(context, SocketType.PUB);
        publisher.bind(board.boundEndpoint());
        AtomicInteger sentCount = new AtomicInteger();
        Worker feed = new Worker(
                () -> {
                    publisher.send(ORDERS.get(sentCount.getAndIncrement() % ORDERS.size()));
                    work(20);
                },
                context);
        try (feed) {
            world.application(
                    "display",
                    1,
                    instance -> Sockets.subscribe(
                            socket -> connect(socket, instance.properties().getProperty("zeromq.board")),
                            instance.guard("shown", shown::add)));

            world.await().until("the display shows all orders", () -> shown.containsAll(ORDERS));
        }
    }

    private void connect(ZMQ.Socket socket, String endpoint) {
        if (isWrong) {
            socket.connect(endpoint);
        } else {
            Sockets.connectWithHeartbeats(socket, endpoint);
        }
    }
}
