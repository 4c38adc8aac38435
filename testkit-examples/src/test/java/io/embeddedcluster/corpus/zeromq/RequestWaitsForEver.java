package io.embeddedcluster.corpus.zeromq;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import io.embeddedcluster.zeromq.ZeroMqLink;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/**
 * The checkout relies on ZeroMQ to connect again, and waits for each reply without an end. The twin asks again on a new socket after a second.
 *
 * @see <a href="https://github.com/zeromq/libzmq/issues/215">zeromq/libzmq#215</a>
 */
@EmbeddedZeroMq(name = "prices")
class RequestWaitsForEver extends Entry {

    @ExploreTest
    void eachOrderGetsItsPrice(World world, ZeroMqLink prices) {
        Set<String> priced = ConcurrentHashMap.newKeySet();
        world.application("pricing", 1, instance -> priceServer(prices.boundEndpoint()));
        world.application("checkout", 1, instance -> {
            Checkout checkout = new Checkout(
                    instance.properties().getProperty("zeromq.prices"), instance.guard("priced", priced::add));
            return new Worker(checkout::step, checkout.context);
        });

        world.await().until("all orders have a price", () -> priced.size() == ORDERS.size());
    }

    private static Worker priceServer(String endpoint) {
        ZContext context = new ZContext();
        ZMQ.Socket socket = Sockets.open(context, SocketType.REP);
        socket.bind(endpoint);
        return new Worker(
                () -> {
                    String order = socket.recvStr();
                    if (order != null) {
                        socket.send(order + " costs 5");
                    }
                },
                context);
    }

    private final class Checkout {

        private static final int MOST_WAITS = 20;

        private final ZContext context = new ZContext();
        private final Queue<String> open = new ArrayDeque<>(ORDERS);
        private final String endpoint;
        private final Consumer<String> priced;
        private ZMQ.Socket socket;
        private int waitCount;

        Checkout(String endpoint, Consumer<String> priced) {
            this.endpoint = endpoint;
            this.priced = priced;
            connect();
        }

        private void connect() {
            socket = Sockets.open(context, SocketType.REQ);
            socket.connect(endpoint);
            waitCount = 0;
        }

        void step() throws InterruptedException {
            if (open.isEmpty() || (waitCount == 0 && !socket.send(open.element()))) {
                work(10);
                return;
            }
            String price = socket.recvStr();
            waitCount = price == null ? waitCount + 1 : 0;
            if (price != null) {
                priced.accept(price);
                open.remove();
            } else if (!isWrong && waitCount == MOST_WAITS) {
                socket.close();
                connect();
            }
        }
    }
}
