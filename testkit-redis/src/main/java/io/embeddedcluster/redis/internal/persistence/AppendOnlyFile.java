package io.embeddedcluster.redis.internal.persistence;

import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.effect.EffectReader;
import io.embeddedcluster.redis.internal.effect.EffectWriter;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.RequestException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the effects of all commands on the disk, and gives them back at the next start.
 *
 * <p>What a crash loses depends on the parameter {@code appendfsync}:
 *
 * <ul>
 *   <li>{@code always}: replies wait until the effects are durable. Nothing is lost that a client has seen.
 *   <li>{@code everysec}: a sync runs about once a second. Effects that come during this sync wait in memory for up to 2 seconds, and the replies
 *       do not wait for them. So even a killed process can lose them.
 *   <li>{@code no}: the file is never synced.
 * </ul>
 */
public final class AppendOnlyFile {

    /** For how long effects wait in memory for a slow sync. After this time, the server does nothing until the sync has ended. */
    private static final long MOST_POSTPONED_MILLIS = 2_000;

    private static final String FULL = "No space left on device";
    private static final String BROKEN = "Input/output error";

    private final Host host;
    private final Settings settings;
    private final Settings.Current policy;
    private final Consumer<Consumer<ByteBuffer>> snapshot;
    private final Function<String, ? extends Error> exit;
    private final AofFiles files;
    private final EffectWriter writer = new EffectWriter();
    private final ArrayDeque<ByteBuffer> unwritten = new ArrayDeque<>();
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private @Nullable DiskFile increment;
    private long writtenCount;
    private long coveredCount;
    private long durableCount;
    private int runningSyncs;
    private long lastSyncSecond;
    private long postponedSinceMillis;
    private long bytes;
    private long bytesAfterRewrite;
    private boolean isRewriting;
    /** Whether the disk does not have the data yet that the server had when it began to write. */
    private boolean isIncomplete;

    private Runnable whenSynced = () -> {};
    private boolean hasLoaded;
    private String problem = "";

    /**
     * An action that waits.
     *
     * @param count how many groups must be durable first
     */
    private record Held(long count, Runnable action) {}

    /**
     * Makes the file of one run.
     *
     * @param snapshot hands on all data of the server, as pieces of effects
     * @param exit ends the node, because the disk has failed. Returns the exception that stops the present task
     */
    public AppendOnlyFile(
            Host host,
            Settings settings,
            Consumer<Consumer<ByteBuffer>> snapshot,
            Function<String, ? extends Error> exit) {
        this.host = host;
        this.settings = settings;
        this.policy = settings.current("appendfsync");
        this.snapshot = snapshot;
        this.exit = exit;
        this.files = new AofFiles(host.disk());
    }

    /**
     * Loads the data of the last run, if the server has an append-only file, and begins to write.
     *
     * @param data receives each group of effects
     * @param whenSynced runs each time when more effects are durable
     */
    public void start(Consumer<List<Effect>> data, Runnable whenSynced) {
        this.whenSynced = whenSynced;
        // A transaction can change the configuration. The data on the disk begins after its end.
        settings.onChange(() -> host.execute(this::configure));
        if (settings.isOn("appendonly")) {
            List<DiskFile> toLoad = files.toLoad();
            hasLoaded = !toLoad.isEmpty();
            for (DiskFile file : toLoad) {
                load(file, file.equals(toLoad.get(toLoad.size() - 1)), data);
                bytes += file.length();
            }
            bytesAfterRewrite = bytes;
            increment = files.continued();
        }
    }

    /** The end of the last file can be missing after a crash. The server then cuts the group that is not complete. */
    private void load(DiskFile file, boolean isLast, Consumer<List<Effect>> data) {
        EffectReader reader = new EffectReader(0);
        try {
            reader.read(file, data);
        } catch (RequestException damage) {
            throw exit.apply("Bad file format reading the append only file " + file + ": " + damage.getMessage());
        }
        if (!reader.isAtEnd()) {
            if (!isLast || !settings.isOn("aof-load-truncated")) {
                throw exit.apply("Unexpected end of file reading the append only file " + file);
            }
            host.journal().record("aof-truncated", "file=" + file + " bytes=" + reader.position());
            file.truncate(reader.position());
        }
    }

    /** {@return whether the disk had a file at the start of this run} */
    public boolean hasLoaded() {
        return hasLoaded;
    }

    /** {@return whether the disk keeps all writes that clients have a reply to} */
    public boolean keepsAcknowledgedWrites() {
        return isSyncedBeforeReplies() && !isIncomplete;
    }

    private boolean isSyncedBeforeReplies() {
        return increment != null && isPolicy("always");
    }

    private void configure() {
        boolean isWanted = settings.isOn("appendonly");
        if (isWanted && increment == null) {
            rewrite(false);
        } else if (!isWanted) {
            stop();
        }
    }

    private void stop() {
        writeAll();
        unwritten.clear();
        increment = null;
        problem = "";
        durableCount = writtenCount;
        release();
    }

    /** Replaces all data of the server. A crash leaves either the old data or the new data on the disk. */
    public void replaceAll(Runnable replacement) {
        boolean wasOn = increment != null;
        stop();
        replacement.run();
        if (wasOn) {
            rewrite(false);
        }
    }

    private void beginIncrement(boolean followsOthers) {
        sync();
        increment = files.addIncrement(followsOthers);
        writer.forgetDatabase();
        sync();
    }

    /** Adds the effects of one command, transaction or script. */
    public void add(List<Effect> group) {
        if (increment == null) {
            return;
        }
        unwritten.add(writer.write(group));
        if (!isPolicy("everysec") || runningSyncs == 0) {
            writeAll();
        } else if (postponedSinceMillis == 0) {
            postponedSinceMillis = host.clock().millis();
        }
    }

    private boolean isPolicy(String name) {
        return policy.text().equals(name);
    }

    private void writeAll() {
        postponedSinceMillis = 0;
        DiskFile file = increment;
        try {
            while (file != null && !unwritten.isEmpty()) {
                file.append(unwritten.element());
                bytes += unwritten.remove().remaining();
                writtenCount++;
            }
            problem = problem.equals(FULL) ? "" : problem;
        } catch (DiskException full) {
            if (isPolicy("always")) {
                throw exit.apply("Can't recover from AOF write error when the AOF fsync policy is 'always'");
            }
            problem = FULL;
        }
        syncIfDue();
    }

    private void syncIfDue() {
        long second = host.clock().wallMillis() / 1_000;
        if (coveredCount < writtenCount
                && runningSyncs == 0
                && (isPolicy("always") || (isPolicy("everysec") && second > lastSyncSecond))) {
            lastSyncSecond = second;
            sync();
        }
    }

    private void sync() {
        sync(() -> {});
    }

    private void sync(Runnable done) {
        DiskFile file = increment;
        if (file != null) {
            runningSyncs++;
            long count = writtenCount;
            coveredCount = count;
            file.sync(failure -> {
                synced(count, failure);
                done.run();
            });
        }
    }

    private void synced(long count, @Nullable DiskException failure) {
        runningSyncs--;
        if (failure != null && isPolicy("always")) {
            throw exit.apply("Can't persist AOF for fsync error when the AOF fsync policy is 'always'");
        }
        problem = failure != null ? BROKEN : problem.equals(BROKEN) ? "" : problem;
        durableCount = Math.max(durableCount, count);
        writeAll();
        release();
        whenSynced.run();
    }

    /** Syncs for a client that waits, if {@code aof-sync-on-wait} asks for this. Runs the action after this sync. */
    public void syncForWaiter(Runnable synced) {
        if (increment != null && settings.isOn("aof-sync-on-wait")) {
            writeAll();
            sync(synced);
        }
    }

    /** Must be called often. Writes what has waited, and shortens the file if it has grown. */
    public void tick() {
        if (increment != null) {
            if (runningSyncs == 0) {
                writeAll();
            }
            long limit = bytesAfterRewrite * (100 + settings.number("auto-aof-rewrite-percentage")) / 100;
            if (settings.number("auto-aof-rewrite-percentage") > 0
                    && bytes > settings.number("auto-aof-rewrite-min-size")
                    && bytes >= limit) {
                rewrite();
            }
        }
    }

    boolean isRewriting() {
        return isRewriting;
    }

    /** Begins to shorten the file after the present command, because the effects of this command are not in the file yet. */
    void requestRewrite() {
        host.execute(this::rewrite);
    }

    /** Begins to replace the file by a shorter one with the same data. Does nothing if this is under way. */
    private void rewrite() {
        if (increment != null && !isRewriting) {
            writeAll();
            rewrite(true);
        }
    }

    private void rewrite(boolean followsOthers) {
        isRewriting = true;
        isIncomplete |= !followsOthers;
        beginIncrement(followsOthers);
        files.replaceBefore(snapshot, length -> {
            isRewriting = false;
            if (length.isPresent()) {
                isIncomplete = false;
                bytes = length.getAsLong();
                bytesAfterRewrite = bytes;
            }
        });
    }

    /**
     * Runs an action that lets others see the present data, such as a reply. With {@code always}, the data must be durable first. All actions keep
     * their order.
     */
    public void whenVisible(Runnable action) {
        if (isVisible()) {
            action.run();
            return;
        }
        held.add(new Held(isSyncedBeforeReplies() ? writtenCount : 0, action));
        release();
    }

    /** As {@link #whenVisible(Runnable)}. Most replies need not wait, and then need no object for the action. */
    public <T> void whenVisible(Consumer<T> receiver, T reply) {
        if (isVisible()) {
            receiver.accept(reply);
        } else {
            whenVisible(() -> receiver.accept(reply));
        }
    }

    private boolean isVisible() {
        return held.isEmpty() && !isSyncedBeforeReplies() && !isBlocked();
    }

    /** {@return how many groups of effects the server has added} */
    public long position() {
        return writtenCount + unwritten.size();
    }

    /** {@return whether the groups up to this position survive a power loss} */
    public boolean isDurable(long position) {
        return increment != null && !isIncomplete && position <= durableCount;
    }

    private void release() {
        while (!held.isEmpty() && held.element().count() <= durableCount && !isBlocked()) {
            held.remove().action().run();
        }
    }

    /** {@return whether the server waits for a slow sync, because its last effects have waited too long} */
    private boolean isBlocked() {
        return postponedSinceMillis > 0 && host.clock().millis() - postponedSinceMillis >= MOST_POSTPONED_MILLIS;
    }

    /**
     * Checks whether the server can write.
     *
     * @throws CommandException if it refuses to, because its disk has failed
     */
    public void requireWritable() {
        if (increment != null && !problem.isEmpty()) {
            throw new CommandException("MISCONF Errors writing to the AOF file: " + problem);
        }
    }

    /** {@return the section of {@code INFO} about persistence} */
    public Map<String, ?> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();

        fields.put("aof_enabled", increment == null ? 0 : 1);
        fields.put("aof_rewrite_in_progress", isRewriting ? 1 : 0);
        fields.put("aof_rewrite_scheduled", 0);
        fields.put("aof_last_write_status", problem.isEmpty() ? "ok" : "err");
        if (increment != null) {
            fields.put("aof_current_size", bytes);
            fields.put("aof_base_size", bytesAfterRewrite);
        }
        return fields;
    }

    /** Makes all data durable, before the server ends in order. */
    public void close(Runnable done) {
        DiskFile file = increment;
        if (file == null) {
            done.run();
            return;
        }
        writeAll();
        file.sync(failure -> done.run());
    }
}
