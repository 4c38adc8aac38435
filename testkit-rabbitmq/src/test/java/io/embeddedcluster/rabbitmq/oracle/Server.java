package io.embeddedcluster.rabbitmq.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.rabbitmq.RabbitCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Base64;

/** The two ports of one node. */
record Server(InetSocketAddress address, String managementUrl) {
    static Server of(RabbitCluster cluster) {
        URI address = URI.create("amqp://" + cluster.addresses());
        return new Server(new InetSocketAddress(address.getHost(), address.getPort()), cluster.managementUrl());
    }

    /** {@return the status of a call of the management API} The JSON has single quotes, and escapes as a script has them. */
    int http(String verb, String path, String json) {
        try {
            HttpURLConnection call = (HttpURLConnection)
                    URI.create(managementUrl).resolve("/api/" + path).toURL().openConnection();
            call.setRequestMethod(verb);
            call.setReadTimeout(RawConnection.LIMIT_MILLIS);
            call.setRequestProperty(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString("guest:guest".getBytes(UTF_8)));
            if (verb.equals("PUT")) {
                call.setRequestProperty("Content-Type", "application/json");
                call.setDoOutput(true);
                call.getOutputStream().write(Bytes.text(json).replace('\'', '"').getBytes(UTF_8));
            }
            return call.getResponseCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
