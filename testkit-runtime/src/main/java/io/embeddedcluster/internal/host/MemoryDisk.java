package io.embeddedcluster.internal.host;

import io.embeddedcluster.internal.host.DiskRule.Effect;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A disk in memory, which survives the restarts of its node. Its {@link DiskSpace} decides whether this memory is the heap.
 *
 * <p>Each run of the node {@linkplain #mount mounts} the disk. The end of a run decides which data is left: {@link #crash} keeps everything
 * that was written, {@link #powerLoss} restores each file as it was at its last sync, and {@link #wipe} deletes everything. The old mount
 * can then no longer be used, and its pending syncs do not call back.
 *
 * <p>Data is durable when the executor of the run executes the sync. A power loss before that loses the data.
 *
 * <p>Threading: one call at a time. The node's host ensures this.
 */
public final class MemoryDisk {

    /** Stands for the whole disk when a rule is asked. */
    private static final String EVERY_FILE = "";

    private final TreeMap<String, MemoryFile> files = new TreeMap<>();
    private final DiskSpace space;
    private final DiskRules rules = new DiskRules();
    private @Nullable Mount mount;

    /** Creates an empty disk without a limit. */
    public MemoryDisk() {
        this(DiskSpace.unlimited());
    }

    /** Creates an empty disk in this space. */
    MemoryDisk(DiskSpace space) {
        this.space = space;
    }

    /**
     * Mounts the disk for a new run. If an earlier run still has the disk mounted, it is unmounted as after a crash.
     *
     * @param syncs runs the end of each sync on the node's event loop, in order; its delay is the duration of a sync
     */
    public Disk mount(Executor syncs) {
        files.values().forEach(MemoryFile::forgetIndex);
        mount = new Mount(syncs);
        return mount;
    }

    /** Installs a fault, which also affects later runs, and returns an action that removes it. Both can run on any thread. */
    public Runnable install(DiskRule rule) {
        return rules.install(rule);
    }

    /** {@return the extra time of the next sync} */
    public Duration syncDelay() {
        return rules.syncDelay();
    }

    /** Ends the run and keeps everything that was written, as the page cache does when a process is killed. */
    public void crash() {
        mount = null;
    }

    /** Ends the run and loses everything that was not synced. */
    public void powerLoss() {
        mount = null;
        rules.find(Effect.TEAR, EVERY_FILE).ifPresent(rule -> files.values().forEach(file -> file.tear(rule.random())));
        files.values().removeIf(file -> !file.powerLoss());
    }

    /** Ends the run and deletes everything. */
    public void wipe() {
        mount = null;
        files.clear();
    }

    Stream<MemoryFile> files() {
        return files.values().stream();
    }

    /** The disk, as one run of the node uses it. */
    private final class Mount implements Disk {

        private final Executor syncs;

        Mount(Executor syncs) {
            this.syncs = syncs;
        }

        @Override
        public DiskFile open(String name) {
            requireAlive();
            return new MountedFile(this, files.computeIfAbsent(name, MemoryFile::new));
        }

        @Override
        public boolean exists(String name) {
            return files.containsKey(name);
        }

        @Override
        public void delete(String name) {
            requireAlive();
            files.remove(name);
        }

        @Override
        public void rename(String from, String to) {
            requireAlive();
            if (!files.containsKey(from) || files.containsKey(to)) {
                throw new IllegalArgumentException("rename " + from + " to " + to);
            }
            files.put(to, files.remove(from));
        }

        @Override
        public List<String> list(String prefix) {
            return files.tailMap(prefix).keySet().stream()
                    .takeWhile(name -> name.startsWith(prefix))
                    .toList();
        }

        @Override
        public ByteBuffer share(ByteBuffer bytes) {
            return space.shared(bytes.slice()).slice();
        }

        boolean isAlive() {
            return mount == this;
        }

        void requireAlive() {
            if (!isAlive()) {
                throw new IllegalStateException("the run that uses this disk has ended");
            }
        }
    }

    /** A file, as one run of the node uses it. */
    private final class MountedFile implements DiskFile {

        private final Mount mount;
        private final MemoryFile file;

        MountedFile(Mount mount, MemoryFile file) {
            this.mount = mount;
            this.file = file;
        }

        @Override
        public long length() {
            return file.length();
        }

        @Override
        public ByteBuffer read(long position, int length) {
            rules.pass(Effect.END_AT_READ, file.name());
            return file.read(position, length);
        }

        @Override
        public ByteBuffer[] readParts(long position, int length) {
            rules.pass(Effect.END_AT_READ, file.name());
            return file.readParts(position, length);
        }

        @Override
        public void append(ByteBuffer... data) {
            mount.requireAlive();
            rules.pass(Effect.END_AT_WRITE, file.name());
            if (rules.happens(Effect.REFUSE_WRITE, file.name())) {
                throw new DiskException("no space left for " + file.name() + " (injected fault)");
            }
            Optional<DiskRule> flip = rules.find(Effect.FLIP_BIT, file.name());
            Optional<DiskRule> misdirection = rules.find(Effect.MISDIRECT, file.name());
            ByteBuffer[] written = space.keep(
                    file.name(), flip.map(rule -> damaged(data, rule.random())).orElse(data));
            misdirection.ifPresentOrElse(
                    rule -> file.misdirect(Buffers.joined(written), rule.random()),
                    () -> file.append(space::shared, written));
        }

        /** Damages only the second half: the first bytes of an entry have its length, which no checksum protects. */
        private static ByteBuffer[] damaged(ByteBuffer[] data, RandomGenerator random) {
            ByteBuffer joined = Buffers.joined(data);
            return new ByteBuffer[] {BitFlip.apply(joined, joined.remaining() / 2, random)};
        }

        @Override
        public void countIndex(int moreBytes) {
            file.growIndex(moreBytes);
            space.take(moreBytes);
        }

        @Override
        public void truncate(long length) {
            mount.requireAlive();
            file.truncate(length);
        }

        @Override
        public void replace(ByteBuffer contents) {
            mount.requireAlive();
            space.take(contents.remaining());
            file.replace(UnaryOperator.identity(), List.of(contents));
        }

        @Override
        public void replace(List<ByteBuffer> parts) {
            mount.requireAlive();
            file.replace(space::shared, parts);
        }

        @Override
        public void sync(SyncCallback callback) {
            mount.requireAlive();
            rules.pass(Effect.END_BEFORE_SYNC, file.name());
            long covered = rules.happens(Effect.SKIP_SYNC, file.name()) ? 0 : file.operationCount();
            DiskException failure = rules.happens(Effect.FAIL_SYNC, file.name())
                    ? new DiskException("sync of " + file.name() + " failed (injected fault)")
                    : null;
            mount.syncs.execute(() -> {
                if (mount.isAlive()) {
                    if (failure == null && covered > 0) {
                        file.syncUpTo(covered);
                    }
                    rules.pass(Effect.END_AFTER_SYNC, file.name());
                    callback.synced(failure);
                }
            });
        }

        @Override
        public String toString() {
            return file.name();
        }
    }
}
