package shop;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;

/** Takes the wishes of customers over HTTP. */
public final class WishDesk implements AutoCloseable {

    private final HttpServer web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    /** Begins to serve. */
    public WishDesk(Packer packer) throws IOException {
        web.createContext("/wishes", exchange -> {
            try (exchange) {
                int status = packer.wish(exchange.getRequestURI().getQuery())
                        .handle((_, failure) -> failure == null ? 201 : 503)
                        .join();
                exchange.sendResponseHeaders(status, -1);
            }
        });
        web.start();
    }

    /** {@return the address to which a customer posts a wish} */
    public URI address(String item) {
        return URI.create("http://127.0.0.1:" + web.getAddress().getPort() + "/wishes?" + item);
    }

    @Override
    public void close() {
        web.stop(0);
    }
}
