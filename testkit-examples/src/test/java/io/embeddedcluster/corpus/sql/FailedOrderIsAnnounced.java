package io.embeddedcluster.corpus.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * A web service sends an event inside of its transaction. If the commit fails, the event has no order. The twin has an outbox. Both services keep an
 * audit row, which outlives a failed order on purpose.
 *
 * @see <a href="https://github.com/NEventStore/NEventStore/issues/54">NEventStore/NEventStore#54</a>
 */
class FailedOrderIsAnnounced extends PlacedOrders {

    private HttpServer web;

    private record Endpoint(OrderService orders, boolean isWrong) {

        void place(HttpExchange exchange) throws IOException {
            try (exchange) {
                exchange.sendResponseHeaders(statusOf(exchange.getRequestURI().getQuery()), -1);
            }
        }

        private int statusOf(String item) {
            try {
                orders.audit(item);
                if (isWrong) {
                    orders.sendInsideTransaction(item);
                } else {
                    orders.storeWithOutbox(item);
                }
                return HttpURLConnection.HTTP_CREATED;
            } catch (RuntimeException failure) {
                return HttpURLConnection.HTTP_INTERNAL_ERROR;
            }
        }
    }

    @BeforeEach
    void serve() throws IOException {
        web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.createContext("/orders", new Endpoint(orders, isWrong)::place);
        web.start();
    }

    @AfterEach
    void stop() {
        web.stop(0);
    }

    @ExploreTest
    void eachEventHasItsOrder() throws IOException {
        for (String item : ITEMS) {
            HttpURLConnection post = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + web.getAddress().getPort() + "/orders?" + item)
                            .toURL()
                            .openConnection();
            post.setRequestMethod("POST");
            assertThat(post.getResponseCode()).isEqualTo(HttpURLConnection.HTTP_CREATED);
        }

        assertOrdersAndEvents();
    }
}
