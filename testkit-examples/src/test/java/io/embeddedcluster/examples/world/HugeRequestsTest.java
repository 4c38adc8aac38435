package io.embeddedcluster.examples.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.support.SmallHeap;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A link shares a small heap with a client and a stub, which both stream their bodies. */
@Tag("slow")
class HugeRequestsTest {

    @Test
    void linkServesOn() throws Exception {
        SmallHeap.assertPasses(FloodTestCase.class);
    }

    @EmbeddedRedis(cluster = false, replicasPerMaster = 0)
    static class FloodTestCase {

        private static final byte[] MEBIBYTE = new byte[1 << 20];

        private final HttpClient http = HttpClient.newHttpClient();
        private final AtomicLong servedBytes = new AtomicLong();
        private HttpServer stub;
        private String address;

        @BeforeEach
        void startStub(World world) throws IOException {
            stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            stub.createContext("/", this::answer);
            stub.start();
            address = world.httpLink("files", "127.0.0.1:" + stub.getAddress().getPort())
                    .address();
        }

        /** The query says how many MiB the answer has. */
        private void answer(HttpExchange exchange) throws IOException {
            try (exchange) {
                servedBytes.addAndGet(exchange.getRequestBody().transferTo(OutputStream.nullOutputStream()));
                exchange.sendResponseHeaders(200, 0);
                for (int left = Integer.parseInt(exchange.getRequestURI().getQuery()); left > 0; left--) {
                    exchange.getResponseBody().write(MEBIBYTE);
                }
            }
        }

        @AfterEach
        void stopStub() {
            http.shutdownNow();
            stub.stop(0);
        }

        private CompletableFuture<Integer> send(String method, String target, int mebibytes) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + target))
                    .method(method, BodyPublishers.ofByteArrays(Collections.nCopies(mebibytes, MEBIBYTE)))
                    .build();
            return http.sendAsync(request, BodyHandlers.discarding()).thenApply(HttpResponse::statusCode);
        }

        @Test
        @Order(1)
        void moreBytesThanTheHeapHasPass() {
            for (int number = 0; number < 8; number++) {
                assertThat(send("PUT", "/files/" + number + "?15", 1).join()).isEqualTo(200);
            }
            assertThat(Stream.generate(() -> send("POST", "/files?0", 15))
                            .limit(16)
                            .toList())
                    .extracting(CompletableFuture::join)
                    .containsOnly(200);
            assertThat(send("POST", "/files?300", 300).join()).isEqualTo(200);

            assertThat(servedBytes).hasValue((8 + 16 * 15 + 300L) << 20);
        }

        @Test
        @Order(2)
        void deepPathPasses() {
            assertThat(send("POST", "/1".repeat(25_000) + "?0", 1).join()).isEqualTo(200);
        }

        @Test
        void nextTestPasses(World world) {
            world.faults().at("POST /files").inject("answer-503");

            assertThat(send("POST", "/files?0", 10).join()).isEqualTo(503);
        }
    }
}
