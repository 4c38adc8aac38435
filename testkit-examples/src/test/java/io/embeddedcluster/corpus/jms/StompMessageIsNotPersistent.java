package io.embeddedcluster.corpus.jms;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.junit.EmbeddedJms;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/**
 * The shop waits for the receipt of each order, and believes that the broker has stored it. Unlike JMS, STOMP asks for this only with a header.
 *
 * @see <a href="https://github.com/Islandora/documentation/issues/1857">Islandora/documentation#1857</a>
 */
@EmbeddedJms(queues = "orders")
class StompMessageIsNotPersistent extends Entry {

    private static final Duration PACKING = Duration.ofMillis(50);

    @ExploreTest
    void eachOrderIsShipped(World world) {
        Queue<String> outbox = new ConcurrentLinkedQueue<>(ORDERS);
        Set<String> shipped = ConcurrentHashMap.newKeySet();
        world.application("shop", 1, instance -> {
            Consumer<String> sent = instance.guard("sent", outbox::remove);
            URI broker = URI.create("stomp://" + instance.properties().getProperty("jms.nodes"));
            return new Worker(() -> {
                work(5);
                String order = outbox.peek();
                if (order != null && send(broker, order)) {
                    sent.accept(order);
                }
            });
        });

        world.application("shipper", 1, instance -> {
            Consumer<String> shipping = instance.guard("shipped", shipped::add);
            DefaultMessageListenerContainer container = Clients.container(instance, "orders", order -> {
                LockSupport.parkNanos(PACKING.toNanos());
                shipping.accept(order);
            });
            container.setSessionTransacted(true);
            return Clients.start(container);
        });

        world.await().until("all orders are shipped", () -> shipped.containsAll(ORDERS));
    }

    private boolean send(URI broker, String order) throws InterruptedException {
        String headers =
                "destination:orders\ndestination-type:ANYCAST\nreceipt:1\n" + (isWrong ? "" : "persistent:true\n");
        try (Socket socket = new Socket(broker.getHost(), broker.getPort())) {
            socket.setSoTimeout(2_000);
            return ask(socket, "CONNECT\naccept-version:1.2\nhost:shop\n\n").startsWith("CONNECTED")
                    && ask(socket, "SEND\n" + headers + "\n" + order).startsWith("RECEIPT");
        } catch (IOException failed) {
            work(50);
            return false;
        }
    }

    private static String ask(Socket socket, String frame) throws IOException {
        socket.getOutputStream().write((frame + "\0").getBytes(StandardCharsets.UTF_8));
        InputStream input = socket.getInputStream();
        StringBuilder answer = new StringBuilder();
        for (int next = input.read(); next > 0; next = input.read()) {
            answer.append((char) next);
        }
        return answer.toString().strip();
    }

    @EmbeddedJms(broker = JmsBroker.CLASSIC, queues = "orders")
    static class OnClassic extends StompMessageIsNotPersistent {}
}
