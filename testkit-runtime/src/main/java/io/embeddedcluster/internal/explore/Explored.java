package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.report.Report;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The result of an exploration, with the page of a run without faults. */
public final class Explored {

    private final Summary summary;
    private final byte[] page;

    /** Names the files of an exploration. */
    @FunctionalInterface
    public interface FileNames {

        /** {@return a path with this ending, in a folder that exists} */
        Path withEnding(String ending) throws IOException;
    }

    Explored(Summary summary, byte[] page) {
        this.summary = summary;
        this.page = page;
    }

    /** {@return the result for a test that could not be explored} */
    public static Explored notAtAll(ExplorationSpec spec, String obstacle) {
        return new Explored(new Summary(spec.test(), spec.shard(), 0, Duration.ZERO, List.of(), obstacle), new byte[0]);
    }

    static byte[] pageOf(String test, JoinedWorld world) {
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        try {
            new Report(test + ", without faults", "", 0).write(world.timeline(), page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return page.toByteArray();
    }

    /** {@return what the exploration has tried} */
    public Summary summary() {
        return summary;
    }

    /**
     * Writes the page and the file for tools.
     *
     * @return the summary with the paths of the files, or with the reason why they could not be written
     */
    public String write(FileNames names) {
        Shard shard = summary.shard();
        String part = shard.equals(Shard.WHOLE) ? "" : "." + shard.number() + "-of-" + shard.count();
        try {
            Path json = Files.writeString(names.withEnding(part + SummaryFile.ENDING), SummaryFile.json(summary));
            return summary.text()
                    + (page.length == 0
                            ? ""
                            : "Page: " + writePage(names.withEnding(part + ".exploration.html")) + "\n")
                    + "File for tools: " + json;
        } catch (IOException e) {
            return summary.text() + "The files could not be written: " + e;
        }
    }

    private URI writePage(Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write(page);
            Report.appendExploration(summary.text(), out);
        }
        return file.toUri();
    }
}
