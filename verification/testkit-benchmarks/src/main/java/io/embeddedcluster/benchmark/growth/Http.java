package io.embeddedcluster.benchmark.growth;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** The JDK's blocking HTTP client. Each method throws an {@link IOException} if the status is an error. */
final class Http {

    private Http() {}

    static byte[] get(String url) throws IOException {
        return answer(open(url));
    }

    static byte[] post(String url, String contentType, byte[] body) throws IOException {
        HttpURLConnection call = open(url);
        call.setRequestProperty("Content-Type", contentType);
        call.setDoOutput(true);
        try (OutputStream out = call.getOutputStream()) {
            out.write(body);
        }
        return answer(call);
    }

    /** The login is RabbitMQ's default. The other servers ignore it. */
    private static HttpURLConnection open(String url) throws IOException {
        HttpURLConnection call = (HttpURLConnection) URI.create(url).toURL().openConnection();
        call.setRequestProperty("Accept", "*/*");
        call.setRequestProperty(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString("guest:guest".getBytes(StandardCharsets.UTF_8)));
        return call;
    }

    private static byte[] answer(HttpURLConnection call) throws IOException {
        try (InputStream in = call.getInputStream()) {
            return in.readAllBytes();
        }
    }
}
