package io.embeddedcluster.internal.explore.run.worker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * Writes and reads the messages between two JVMs. Only these two JVMs have the pipes, so no other process can send a message.
 *
 * <p>A message is a serialized object in lines of Base64, each behind a mark. The output of the application shares the pipe, and keeps its order.
 *
 * <p>Threading: one reading thread; any thread can write.
 */
final class Messages {

    private static final String MARK = "\u001Eembedded-cluster:";

    /** POSIX mixes no other output into a write of up to 512 bytes. */
    private static final int LINE_CHARS = 480;

    /** A question of a worker during an order, or the reply. */
    record Aside(Serializable content) implements Serializable {}

    private final StringBuilder partial = new StringBuilder();

    static void write(Serializable message, OutputStream pipe) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream objects = new ObjectOutputStream(bytes)) {
            objects.writeObject(message);
        }
        String text = Base64.getEncoder().encodeToString(bytes.toByteArray());
        synchronized (pipe) {
            for (int index = 0; index < text.length(); index += LINE_CHARS) {
                writeLine(text.substring(index, Math.min(text.length(), index + LINE_CHARS)), pipe);
            }
            writeLine("", pipe);
            pipe.flush();
        }
    }

    private static void writeLine(String text, OutputStream pipe) throws IOException {
        pipe.write((MARK + text + "\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Gives one line of the pipe, or the message that it completes, to its receiver. */
    void read(String line, Consumer<String> output, Consumer<Serializable> messages) throws IOException {
        int index = line.indexOf(MARK);
        if (index != 0) {
            output.accept(index < 0 ? line : line.substring(0, index));
        }
        if (index >= 0 && index + MARK.length() < line.length()) {
            partial.append(line, index + MARK.length(), line.length());
        } else if (index >= 0) {
            messages.accept(take());
        }
    }

    @SuppressWarnings("BanSerializableRead") // only the testkit writes these bytes
    private Serializable take() throws IOException {
        try (ObjectInputStream objects = new ObjectInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(partial.toString())))) {
            return (Serializable) objects.readObject();
        } catch (ClassNotFoundException | IllegalArgumentException damage) {
            throw new IOException("a message is damaged", damage);
        } finally {
            partial.setLength(0);
        }
    }
}
