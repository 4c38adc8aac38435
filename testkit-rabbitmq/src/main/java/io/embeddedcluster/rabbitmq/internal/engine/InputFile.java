package io.embeddedcluster.rabbitmq.internal.engine;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.host.HeapShare;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;

/** Reads the text of a file that a test names. */
public final class InputFile {

    private static final String CLASS_PATH = "classpath:";

    /**
     * The size of a definitions file or of a {@code rabbitmq.conf}. The limit is a sixteenth of the heap if that is less. With a
     * larger file, the cluster does not start.
     */
    @Limit("RabbitMQ")
    private static final int MOST_FILE_BYTES = 256 << 20;

    private InputFile() {}

    /**
     * Returns the text of a resource of the class path, or else of a file.
     *
     * @param setting names the file in an error
     * @throws IllegalArgumentException if there is no such resource or file, or if it has no text or too much text
     */
    public static String read(String setting, String location) {
        if (location.strip().startsWith("{") || location.contains("\n") || location.matches(".*(://.*@| = ).*")) {
            throw new IllegalArgumentException(
                    setting
                            + ": the text or the URL of a file, which may have a password (expected: a resource of the class path, or a path)");
        }
        try (Reader reader =
                SavedText.reader(new ByteArrayInputStream(bytes(setting, location)), StandardCharsets.UTF_8)) {
            String text = reader.readAllAsString();
            if (text.indexOf(SavedText.UNREADABLE) >= 0) {
                throw new IllegalArgumentException(setting + ": " + location + " (expected: text in UTF-8)");
            }
            return text;
        } catch (IOException | InvalidPathException e) {
            throw new IllegalArgumentException(
                    setting + ": " + location + " (expected: a resource of the class path, or a readable file from "
                            + Path.of("").toAbsolutePath() + ")",
                    e);
        }
    }

    private static byte[] bytes(String setting, String location) throws IOException {
        int mostBytes = HeapShare.limit(MOST_FILE_BYTES, 16);
        try (InputStream in = open(location)) {
            byte[] bytes = in.readNBytes(mostBytes + 1);
            if (bytes.length > mostBytes) {
                throw new IllegalArgumentException(setting + ": " + location + " has more than " + (mostBytes >> 20)
                        + " MiB (expected: only the parts that the test needs, or a larger -Xmx)");
            }
            return bytes;
        }
    }

    private static InputStream open(String location) throws IOException {
        String name = location.startsWith(CLASS_PATH) ? location.substring(CLASS_PATH.length()) : location;
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), InputFile.class.getClassLoader());
        URL resource = name.isEmpty() ? null : loader.getResource(name.startsWith("/") ? name.substring(1) : name);
        return resource != null ? resource.openStream() : Files.newInputStream(Path.of(location));
    }
}
