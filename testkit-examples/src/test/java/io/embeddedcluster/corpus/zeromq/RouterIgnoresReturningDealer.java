package io.embeddedcluster.corpus.zeromq;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.Effects;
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
 * The till has a fixed identity, and repeats each order until the office confirms it. But the office ignores a new connection of the till as long as it
 * knows the old one. The twin sets {@code ROUTER_HANDOVER}.
 *
 * @see <a href="https://github.com/zeromq/netmq/issues/463">zeromq/netmq#463</a>
 */
@EmbeddedZeroMq(name = "office")
class RouterIgnoresReturningDealer extends Entry {

    @ExploreTest
    void eachOrderIsBooked(World world, ZeroMqLink office) {
        Set<String> booked = ConcurrentHashMap.newKeySet();
        Effects<String> bookings = world.effects("booked");
        world.application(
                "bookkeeper",
                1,
                instance -> bookkeeper(office.boundEndpoint(), order -> {
                    if (booked.add(order)) {
                        bookings.add(order);
                    }
                }));
        world.application(
                "till", 1, instance -> till(instance.properties().getProperty("zeromq.office"), instance.name()));

        world.await().until("all orders are booked", () -> bookings.count() == ORDERS.size());
    }

    private Worker bookkeeper(String endpoint, Consumer<String> book) {
        ZContext context = new ZContext();
        ZMQ.Socket socket = Sockets.open(context, SocketType.ROUTER);
        socket.setRouterHandover(!isWrong);
        socket.bind(endpoint);
        return new Worker(
                () -> {
                    byte[] till = socket.recv();
                    if (till != null) {
                        String order = socket.recvStr();
                        book.accept(order);
                        socket.sendMore(till);
                        socket.send(order);
                    }
                },
                context);
    }

    private static Worker till(String endpoint, String name) {
        ZContext context = new ZContext();
        ZMQ.Socket socket = Sockets.open(context, SocketType.DEALER);
        socket.setIdentity(name.getBytes(ZMQ.CHARSET));
        socket.setReceiveTimeOut(300);
        socket.connect(endpoint);
        Queue<String> open = new ArrayDeque<>(ORDERS);
        return new Worker(
                () -> {
                    if (!open.isEmpty()) {
                        socket.send(open.element());
                    }
                    String confirmed;
                    do {
                        confirmed = socket.recvStr();
                    } while (confirmed != null && !open.remove(confirmed));
                },
                context);
    }
}
