package io.embeddedcluster.internal.explore.summary;

import io.embeddedcluster.internal.explore.plan.Shard;
import java.io.IOException;
import java.nio.file.Path;

/** Names the files of an exploration. */
@FunctionalInterface
public interface ResultFiles {

    /** {@return a path with this ending, in a folder that exists} */
    Path withEnding(String ending) throws IOException;

    /** {@return the file for tools} */
    default Path summary(Shard shard) throws IOException {
        return withEnding(part(shard) + SummaryFile.ENDING);
    }

    /** {@return the page} */
    default Path page(Shard shard) throws IOException {
        return withEnding(part(shard) + Grid.ENDING);
    }

    private static String part(Shard shard) {
        return shard.equals(Shard.WHOLE) ? "" : "." + shard.number() + "-of-" + shard.count();
    }
}
