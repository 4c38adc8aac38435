package io.embeddedcluster.internal.explore.run.stub;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import org.junit.jupiter.api.Test;

class WebRequestsTest {

    @Test
    void nameHasTheMethodAndThePathWithoutIdsAndQuery() {
        String url = "http://localhost:8080/orders/17/items?item=hat";

        assertThat(WebRequests.nameOf("POST /orders/17/items?item=hat HTTP/1.1\r\nHost: shop".getBytes(US_ASCII)))
                .contains("POST /orders/#/items");
        assertThat(WebRequests.nameOf(
                        HttpRequest.newBuilder(URI.create(url)).DELETE().build()))
                .contains("DELETE /orders/#/items");
        assertThat(WebRequests.nameOf("Request{method=PUT, url=" + url + "}")).contains("PUT /orders/#/items");
    }

    @Test
    void bytesOfAnotherProtocolHaveNoName() {
        assertThat(WebRequests.nameOf("*2\r\n$3\r\nGET\r\n$2\r\n/a\r\n".getBytes(US_ASCII)))
                .isEmpty();
    }
}
