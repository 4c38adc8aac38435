package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.history.Excerpt;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Keeps the data below {@code maxmemory}. As in Redis, the server evicts the best key of a small sample, and not the best key of all.
 *
 * @spec https://redis.io/docs/latest/develop/reference/eviction/ Key eviction
 */
final class MemoryLimit {

    // Reference redis#memory: For `MEMORY USAGE` and `maxmemory`, our servers estimate the size of keys and values. An
    // empty server already uses 0.9 MB of `maxmemory`.
    /** observed: about the memory of an empty server of 7.2. */
    private static final long EMPTY_BYTES = 900_000;

    /** A cache evicts all the time. Only its first evictions go into the journal. */
    private static final int MOST_JOURNAL_ENTRIES = 20;

    private final Host host;
    private final Settings settings;
    private final Settings.Current maxmemory;
    private final WriteLedger ledger;
    private final List<Keyspace> databases;
    private final RandomGenerator random;
    private boolean isFull;
    private long evictedCount;
    private long peakBytes;

    private record Candidate(Keyspace database, Bytes key) {}

    MemoryLimit(Host host, NodeSetup setup, List<Keyspace> databases) {
        this.host = host;
        this.settings = setup.settings();
        this.maxmemory = settings.current("maxmemory");
        this.ledger = setup.ledger();
        this.databases = databases;
        this.random = host.random("eviction");
    }

    /**
     * Must be called before each request.
     *
     * @param mayEvict false on a replica, and while the data must not change
     */
    void makeRoom(boolean mayEvict) {
        long mostBytes = maxmemory.number();
        isFull = false;
        while (mayEvict && mostBytes > 0 && !isFull && usedBytes() > mostBytes) {
            Optional<Candidate> best = sample().stream().max(Comparator.comparingLong(this::suitability));
            best.ifPresent(this::evict);
            isFull = best.isEmpty();
        }
    }

    // Reference redis#memory: All eight values of `maxmemory-policy` work. But our eviction does not remember its
    // earlier samples, so it evicts a recently used key a little more often than Redis does.
    private List<Candidate> sample() {
        List<Candidate> sample = new ArrayList<>();
        for (Keyspace database : policy().equals("noeviction") ? List.<Keyspace>of() : databases) {
            for (int i = 0; i < settings.number("maxmemory-samples") && database.size() > 0; i++) {
                database.sample(random, policy().startsWith("volatile"))
                        .ifPresent(key -> sample.add(new Candidate(database, key)));
            }
        }
        return sample;
    }

    private long suitability(Candidate candidate) {
        return switch (policy().substring(policy().indexOf('-') + 1)) {
            case "lru" -> candidate.database.idleMillis(candidate.key);
            case "lfu" -> -candidate.database.frequency(candidate.key);
            case "ttl" -> -candidate.database.expiry(candidate.key).orElse(0);
            default -> random.nextLong();
        };
    }

    /** Evicts some keys as far as the policy allows it, as if other applications had filled the memory. Returns their number. */
    long evictAll(Predicate<Bytes> some) {
        long before = evictedCount;
        for (Keyspace database : databases) {
            database.keys().stream()
                    .filter(some)
                    .filter(key -> policy().startsWith("allkeys")
                            || (policy().startsWith("volatile")
                                    && database.expiry(key).isPresent()))
                    .forEach(key -> evict(new Candidate(database, key)));
        }
        return evictedCount - before;
    }

    private void evict(Candidate candidate) {
        Keyspace database = candidate.database;
        database.find(candidate.key).ifPresent(value -> {
            String key = Excerpt.of(candidate.key.toBuffer());
            String story = host.name() + " evicted the " + value.typeName() + " " + key + " by the policy " + policy()
                    + (database.expiry(candidate.key).isPresent() ? ", before its expiry" : "");
            if (evictedCount++ < MOST_JOURNAL_ENTRIES) {
                host.journal().record("key-evicted", "key=" + key + " policy=" + policy());
            }
            ledger.evicted(new WriteLedger.Eviction(key, story, host.clock().millis()));
            database.evict(candidate.key);
        });
    }

    /** @throws CommandException if the memory was full when the present request began */
    void requireRoom() {
        if (isFull) {
            throw CommandException.outOfMemory();
        }
    }

    String policy() {
        return settings.text("maxmemory-policy");
    }

    private long usedBytes() {
        long bytes = EMPTY_BYTES;
        for (Keyspace database : databases) {
            bytes += database.memoryBytes();
        }
        peakBytes = Math.max(peakBytes, bytes);
        return bytes;
    }

    /** {@return the section of {@code INFO}} */
    Map<String, ?> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        BiConsumer<String, Long> add = (name, bytes) -> {
            fields.put(name, bytes);
            fields.put(name + "_human", forPeople(bytes));
        };
        add.accept("used_memory", usedBytes());
        add.accept("used_memory_rss", usedBytes());
        add.accept("used_memory_peak", peakBytes);
        add.accept("maxmemory", maxmemory.number());
        fields.putAll(Information.fields(
                "maxmemory_policy",
                policy(),
                "used_memory_startup",
                EMPTY_BYTES,
                "used_memory_dataset",
                usedBytes() - EMPTY_BYTES,
                "mem_fragmentation_ratio",
                "1.00",
                "mem_not_counted_for_evict",
                0,
                "mem_allocator",
                "jvm",
                "lazyfree_pending_objects",
                0));
        return fields;
    }

    private static String forPeople(long bytes) {
        int power = (Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10;
        return power == 0
                ? bytes + "B"
                : String.format(Locale.ROOT, "%.2f%c", bytes / Math.pow(1_024, power), "BKMGTPE".charAt(power));
    }
}
