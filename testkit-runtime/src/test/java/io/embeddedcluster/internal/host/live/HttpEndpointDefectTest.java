package io.embeddedcluster.internal.host.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class HttpEndpointDefectTest {

    @Test
    void errorOfAHandlerClosesTheConnectionAndIsADefect() throws IOException {
        List<Throwable> defects = new CopyOnWriteArrayList<>();
        Error planted = new LinkageError("a planted defect");
        HttpEndpoint.Handler failing = request -> {
            throw planted;
        };
        try (HttpEndpoint endpoint = HttpEndpoint.open(failing, defects::add);
                Socket client = new Socket(InetAddress.getLoopbackAddress(), endpoint.port())) {
            client.getOutputStream().write("GET / HTTP/1.1\r\nHost: test\r\n\r\n".getBytes(StandardCharsets.UTF_8));

            assertThat(client.getInputStream().readAllBytes()).isEmpty();
            assertThat(defects).containsExactly(planted);
        }
    }
}
