package io.embeddedcluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.embeddedcluster.Cluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends plain requests to a registry. In a body, a single quote stands for a double quote. */
record Rest(String url, String header, String value) {

    record Answer(int status, String body) {

        JsonElement json() {
            assertThat(status).as(body).isEqualTo(200);
            return JsonParser.parseString(body);
        }

        String text(String field) {
            return json().getAsJsonObject().get(field).getAsString();
        }

        int id() {
            return Integer.parseInt(text("id"));
        }

        /** {@return the error code, or 200} */
        int code() {
            int code = status == 200
                    ? status
                    : JsonParser.parseString(body)
                            .getAsJsonObject()
                            .get("error_code")
                            .getAsInt();
            assertThat(Integer.toString(code)).startsWith(Integer.toString(status));
            return code;
        }

        void is(String expected) {
            assertThat(json()).isEqualTo(JsonParser.parseString(expected));
        }

        void fails(int code, String... words) {
            assertThat(code()).as(body).isEqualTo(code);
            List.of(words).forEach(word -> assertThat(body).contains(word));
        }
    }

    static Rest of(Cluster cluster) {
        return at(cluster.schemaRegistry().url());
    }

    static Rest at(String url) {
        return new Rest(url, "Content-Type", "application/vnd.schemaregistry.v1+json");
    }

    /** {@return an Avro record with these fields} */
    static String record(String name, String... fields) {
        return ("{'type':'record','name':'" + name + "','fields':[" + String.join(",", fields) + "]}")
                .replace('\'', '"');
    }

    /** {@return a body with a schema, and with further fields} */
    static String body(String schema, String... fields) {
        return Stream.concat(Stream.of("'schema':" + new JsonPrimitive(schema)), Stream.of(fields))
                .collect(Collectors.joining(",", "{", "}"));
    }

    static String references(String name, String subject, int version) {
        return "'references':[{'name':'" + name + "','subject':'" + subject + "','version':" + version + "}]";
    }

    Answer get(String path) {
        return call("GET", path, "");
    }

    Answer delete(String path) {
        return call("DELETE", path, "");
    }

    Answer put(String path, String body) {
        return call("PUT", path, body);
    }

    Answer post(String path, String body) {
        return call("POST", path, body);
    }

    Answer register(String subject, String schema, String... fields) {
        return post("/subjects/" + subject + "/versions", body(schema, fields));
    }

    /** Each call has a new connection, because a pool could hand out a connection from before a restart. */
    Answer call(String method, String path, String body) {
        try {
            HttpURLConnection http =
                    (HttpURLConnection) URI.create(url + path).toURL().openConnection();
            http.setReadTimeout(60_000);
            http.setRequestMethod(method);
            http.setRequestProperty("Connection", "close");
            http.setRequestProperty(header, value);
            if (!body.isEmpty()) {
                byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
                http.setDoOutput(true);
                http.setFixedLengthStreamingMode(bytes.length); // Otherwise the JDK repeats a failed POST.
                http.getOutputStream().write(bytes);
            }
            try (InputStream answer = http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream()) {
                return new Answer(http.getResponseCode(), new String(answer.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
