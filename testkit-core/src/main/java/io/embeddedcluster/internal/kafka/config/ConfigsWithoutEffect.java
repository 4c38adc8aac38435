package io.embeddedcluster.internal.kafka.config;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configs of Kafka that are accepted but have no effect, each with the reason why no client and no test can notice this.
 *
 * <p>Other configs are obeyed, or refused with a message. A test checks this for each definition. So the configs of real applications work
 * in a test, and no config is ignored silently.
 */
final class ConfigsWithoutEffect {

    /** The reasons; the key is the name of the topic config or broker config. */
    static final SortedMap<String, String> REASONS = reasons();

    private ConfigsWithoutEffect() {}

    private static SortedMap<String, String> reasons() {
        SortedMap<String, String> all = new TreeMap<>();
        put(
                all,
                "there are no index files, so a full index cannot end a segment early",
                "index.interval.bytes",
                "segment.index.bytes");
        put(all, "the brokers always choose a jitter of 0", "segment.jitter.ms");
        put(all, "neither clients nor tests can see these files", "file.delete.delay.ms", "preallocate");
        put(
                all,
                "the compression level does not change the records",
                "compression.gzip.level",
                "compression.lz4.level",
                "compression.zstd.level");
        put(all, "a broker has only one log directory", "replica.alter.log.dirs.io.max.bytes.per.second");
        put(
                all,
                "the brokers have no remote storage, and refuse topics that ask for it",
                "local.retention.bytes",
                "local.retention.ms",
                "remote.copy.lag.bytes",
                "remote.copy.lag.ms",
                "remote.log.copy.disable",
                "remote.log.delete.on.disable");

        put(all, "brokers send no requests to a controller", "request.timeout.ms");
        return Collections.unmodifiableSortedMap(all);
    }

    private static void put(SortedMap<String, String> all, String reason, String... names) {
        for (String name : names) {
            all.put(name, reason);
        }
    }
}
