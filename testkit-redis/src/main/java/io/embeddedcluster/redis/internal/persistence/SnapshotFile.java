package io.embeddedcluster.redis.internal.persistence;

import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps all data of one moment on the disk. A crash loses all changes since the last snapshot.
 *
 * <p>The setting {@code save} has pairs of seconds and changes. The server writes a snapshot when both numbers of a pair are reached.
 */
public final class SnapshotFile {

    private static final String NAME = "dump";
    private static final String UNFINISHED = "temp-dump.";
    private static final long RETRY_SECONDS = 5;

    private final Host host;
    private final Settings settings;
    private final Consumer<Consumer<ByteBuffer>> snapshot;
    private final LongSupplier keyCount;
    private long changeCount;
    private long lastSaveSecond;
    private long lastTrySecond;
    private long tryCount;
    private boolean isSaving;
    private boolean hasFailed;

    /** The actions that wait for the end of the present snapshot. */
    private final List<Consumer<Boolean>> waiting = new ArrayList<>();

    /** @param snapshot hands on all data of the server, as pieces of effects */
    public SnapshotFile(Host host, Settings settings, Consumer<Consumer<ByteBuffer>> snapshot, LongSupplier keyCount) {
        this.host = host;
        this.settings = settings;
        this.snapshot = snapshot;
        this.keyCount = keyCount;
        this.lastSaveSecond = second();
    }

    /** {@return the last snapshot of an earlier run} */
    public Optional<DiskFile> open() {
        host.disk().list(UNFINISHED).forEach(host.disk()::delete);
        return Optional.of(NAME).filter(host.disk()::exists).map(host.disk()::open);
    }

    /** The server has loaded its data, which does not count as a change. */
    public void loaded() {
        changeCount = 0;
    }

    public void changed() {
        changeCount++;
    }

    /** Must be called often. Begins a snapshot if it is due. */
    public void tick() {
        String[] points = settings.text("save").split(" ", -1);
        for (int i = 1;
                i < points.length && !isSaving && (!hasFailed || second() - lastTrySecond > RETRY_SECONDS);
                i += 2) {
            if (second() - lastSaveSecond > Long.parseLong(points[i - 1]) && changeCount >= Long.parseLong(points[i])) {
                save(isDone -> {});
            }
        }
    }

    /** Writes a snapshot if the server has save points, as at its shutdown or after the replacement of all data. */
    public void saveIfConfigured(Runnable done) {
        if (isConfigured()) {
            save(isDone -> done.run());
        } else {
            cancel();
            done.run();
        }
    }

    private boolean isConfigured() {
        return !settings.text("save").isEmpty();
    }

    private void cancel() {
        tryCount++;
        end(false);
    }

    /** Begins a snapshot after the present command, so that it has no half of a transaction. It replaces a snapshot that is under way. */
    void save(Consumer<Boolean> whenEnded) {
        long number = ++tryCount;
        isSaving = true;
        lastTrySecond = second();
        waiting.add(whenEnded);
        host.execute(() -> {
            Duration delay =
                    Duration.of(settings.number("rdb-key-save-delay") * keyCount.getAsLong(), ChronoUnit.MICROS);
            if (delay.isZero()) {
                // The pieces go straight to the disk, so the heap needs no room for all of them.
                host.timers().schedule(delay, () -> write(number, snapshot, changeCount));
            } else {
                List<ByteBuffer> pieces = new ArrayList<>();
                snapshot.accept(pieces::add);
                long savedCount = changeCount;
                host.timers().schedule(delay, () -> write(number, pieces::forEach, savedCount));
            }
        });
    }

    private void write(long number, Consumer<Consumer<ByteBuffer>> data, long savedCount) {
        DiskFile file = host.disk().open(UNFINISHED + number);
        try {
            data.accept(file::append);
            file.sync(failure -> written(number, failure == null, savedCount));
        } catch (DiskException full) {
            written(number, false, savedCount);
        }
    }

    private void written(long number, boolean isDone, long savedCount) {
        if (number == tryCount && isDone) {
            host.disk().delete(NAME);
            host.disk().rename(UNFINISHED + number, NAME);
            changeCount -= savedCount;
            lastSaveSecond = second();
        }
        host.disk().delete(UNFINISHED + number);
        if (number == tryCount) {
            hasFailed = !isDone;
            host.journal().record(isDone ? "snapshot-saved" : "snapshot-failed", "changes=" + savedCount);
            end(isDone);
        }
    }

    private void end(boolean isDone) {
        isSaving = false;
        List<Consumer<Boolean>> ended = List.copyOf(waiting);
        waiting.clear();
        ended.forEach(action -> action.accept(isDone));
    }

    /** Throws a {@link CommandException} if the server refuses writes, because its last snapshot has failed. */
    public void requireWritable() {
        if (hasFailed && isConfigured() && settings.isOn("stop-writes-on-bgsave-error")) {
            throw new CommandException(
                    "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that"
                            + " may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting"
                            + " fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error.");
        }
    }

    boolean isSaving() {
        return isSaving;
    }

    long lastSaveSecond() {
        return lastSaveSecond;
    }

    /** {@return the fields for {@code INFO}} */
    public Map<String, ?> fields() {
        return Information.fields(
                "rdb_changes_since_last_save",
                changeCount,
                "rdb_bgsave_in_progress",
                isSaving ? 1 : 0,
                "rdb_last_save_time",
                lastSaveSecond,
                "rdb_last_bgsave_status",
                hasFailed ? "err" : "ok",
                "rdb_current_bgsave_time_sec",
                isSaving ? second() - lastTrySecond : -1);
    }

    private long second() {
        return host.clock().wallMillis() / 1_000;
    }
}
