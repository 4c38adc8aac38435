package io.embeddedcluster.dropin.internal.docker;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.embeddedcluster.internal.host.live.http.UrlQuery;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** A request to the Docker API whose body has been read, so that it can still go to the real Docker. */
final class Call {
    private final Request request;
    private final byte[] body;

    Call(Request request) {
        this.request = request;
        try (InputStream in = request.body()) {
            this.body = in == null ? new byte[0] : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the method and the path, without the version of the API and without the query} */
    static String line(Request request) {
        return request.method() + " "
                + URLDecoder.decode(
                        request.path().replaceFirst("^/v[\\d.]+/", "/").replaceFirst("\\?.*", ""),
                        StandardCharsets.UTF_8);
    }

    static Optional<String> parameter(Request request, String name) {
        return Optional.ofNullable(UrlQuery.of(request.path()).get(name)).map(values -> values.get(0));
    }

    Optional<String> parameter(String name) {
        return parameter(request, name);
    }

    JsonObject json() {
        return JsonParser.parseString(new String(body, StandardCharsets.UTF_8)).getAsJsonObject();
    }

    /** {@return the files of an upload, by their paths in the container} */
    Map<String, byte[]> files() {
        String folder = parameter("path").orElse("/").replaceFirst("/?$", "/");
        Map<String, byte[]> files = new LinkedHashMap<>();
        try (TarArchiveInputStream archive = new TarArchiveInputStream(new ByteArrayInputStream(body))) {

            for (ArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                if (!entry.isDirectory()) {
                    files.put(folder + entry.getName().replaceFirst("^/", ""), archive.readAllBytes());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    /** {@return the same request again} */
    Request request() {
        return Request.builder()
                .from(request)
                .body(new ByteArrayInputStream(body))
                .build();
    }
}
