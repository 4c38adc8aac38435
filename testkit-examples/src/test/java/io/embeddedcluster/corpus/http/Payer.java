package io.embeddedcluster.corpus.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.corpus.Disguise;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.corpus.kafka.Clients;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A consumer that must charge each order once. The stub of the provider only counts its requests. */
@EmbeddedCluster(topics = @Topic(name = "orders"))
public abstract class Payer extends Entry {

    private static final int OK = 200;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<String> charged = new CopyOnWriteArrayList<>();
    private HttpServer stub;
    private String provider;

    @BeforeEach
    void startStub() throws IOException {
        stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        stub.createContext("/payments", exchange -> {
            charged.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(OK, -1);
            exchange.close();
        });
        stub.start();
        provider = "127.0.0.1:" + stub.getAddress().getPort();
    }

    /** Does what the printed code of a find asks of a plain test. */
    public final void linkStub(World world) {
        provider = world.httpLink("stub-1", provider).address();
    }

    @AfterEach
    void stopStub() {
        stub.stop(0);
    }

    String idempotencyKey(String order) {
        return order;
    }

    HttpRequest.Builder withTimeout(HttpRequest.Builder request) {
        return request.timeout(Duration.ofSeconds(10));
    }

    /** {@return whether an answer with this status ends the attempts} */
    boolean isFinal(int status) {
        return status == OK;
    }

    @ExploreTest
    void eachOrderIsChargedOnce(World world, KafkaProducer<String, String> shop) throws Throwable {
        world.application("payer", 1, instance -> {
            KafkaConsumer<String, String> consumer = Clients.ofOrders(instance.properties());
            return new Worker(() -> chargeNext(consumer), consumer);
        });

        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));

        Disguise.present().await(world.await(), "all orders are charged", () -> charged.containsAll(ORDERS));
        Disguise.present().verify(() -> assertThat(charged).doesNotHaveDuplicates());
    }

    private void chargeNext(KafkaConsumer<String, String> consumer) throws InterruptedException {
        ConsumerRecords<String, String> orders = consumer.poll(Clients.POLL);
        for (ConsumerRecord<String, String> order : orders) {
            while (!charge(order.value())) {
                work(1_000);
            }
        }
        Clients.commit(consumer, orders);
    }

    private boolean charge(String order) throws InterruptedException {
        HttpRequest request = withTimeout(HttpRequest.newBuilder(URI.create("http://" + provider + "/payments")))
                .header("Idempotency-Key", idempotencyKey(order))
                .POST(HttpRequest.BodyPublishers.ofString(order))
                .build();
        try {
            return isFinal(
                    http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode());
        } catch (IOException unknown) {
            return false;
        }
    }
}
