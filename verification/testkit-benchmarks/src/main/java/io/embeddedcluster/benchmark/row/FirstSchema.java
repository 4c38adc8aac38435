package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** How long it takes from the start of a JVM until a registry has stored an Avro schema. The client is the JDK's, as in Confluent's serializers. */
final class FirstSchema implements FirstUse {

    private static final String BODY = """
            {"schema": "{\\"type\\": \\"record\\", \\"name\\": \\"Order\\", \\"fields\\": [{\\"name\\": \\"item\\", \\"type\\": \\"string\\"}]}"}""";

    @Override
    public void use(Peer peer, Servers servers, Figures figures) throws Exception {
        HttpURLConnection call =
                (HttpURLConnection) URI.create(servers.registryUrl() + "/subjects/orders-value/versions")
                        .toURL()
                        .openConnection();
        call.setRequestProperty("Content-Type", "application/vnd.schemaregistry.v1+json");
        call.setRequestProperty("Accept", "application/vnd.schemaregistry.v1+json");
        call.setDoOutput(true);
        try (OutputStream body = call.getOutputStream()) {
            body.write(BODY.getBytes(StandardCharsets.UTF_8));
        }
        if (call.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw new IllegalStateException("the registry has answered " + call.getResponseCode());
        }
        figures.add("JVM start to first registered schema", Unit.MILLIS, JvmStart.millisAgo());
    }
}
