package io.embeddedcluster.redis.internal.persistence;

import io.embeddedcluster.internal.host.Disk;
import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.ReplyWriter;
import io.embeddedcluster.redis.internal.wire.RequestException;
import io.embeddedcluster.redis.internal.wire.RequestReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** A file with lines of words that a node replaces as a whole, such as the configuration of a server or the state of a sentinel. */
public record ConfigFile(Disk disk, String name) {

    /** {@return the lines; none if the node has never written the file} */
    public List<List<String>> read(Function<String, ? extends Error> exit) {
        DiskFile file = disk.open(name);
        RequestReader reader = new RequestReader();
        reader.add(file.read(0, (int) file.length()));
        List<List<String>> lines = new ArrayList<>();
        try {
            for (Optional<List<Bytes>> line = reader.next(); line.isPresent(); line = reader.next()) {
                lines.add(line.get().stream().map(Bytes::text).toList());
            }
        } catch (RequestException damage) {
            throw exit.apply("the file " + name + " is damaged: " + damage.getMessage());
        }
        return lines;
    }

    /** Replaces the lines, and then reports whether they are durable. */
    public void write(List<List<String>> lines, Consumer<Boolean> whenEnded) {
        ReplyWriter writer = new ReplyWriter(2);
        lines.forEach(line -> Reply.texts(line).writeTo(writer));
        DiskFile file = disk.open(name);
        try {
            file.replace(writer.toBuffer());
            file.sync(failure -> whenEnded.accept(failure == null));
        } catch (DiskException full) {
            whenEnded.accept(false);
        }
    }
}
