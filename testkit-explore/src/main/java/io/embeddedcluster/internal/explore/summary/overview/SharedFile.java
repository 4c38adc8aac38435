package io.embeddedcluster.internal.explore.summary.overview;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.Polling;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** A small text file that several JVMs change. */
final class SharedFile {

    private static final Duration LOCK_LIMIT = Duration.ofSeconds(30);

    private SharedFile() {}

    /** Replaces the text, while no other JVM and no other thread can change a shared file. A new file has an empty text. */
    static synchronized void change(Path path, UnaryOperator<String> change) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            if (!Polling.await("another JVM has written " + path, LOCK_LIMIT, () -> locks(file))) {
                throw new IOException("another process has locked " + path + " for " + LOCK_LIMIT.toSeconds() + " s");
            }
            byte[] before = new byte[Math.toIntExact(file.length())];
            file.readFully(before);
            byte[] after =
                    change.apply(new String(before, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
            file.seek(0);
            file.write(after);
            file.setLength(after.length);
        } catch (UncheckedIOException | EngineException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The lock ends when the file closes. */
    private static boolean locks(RandomAccessFile file) {
        try {
            return file.getChannel().tryLock() != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
