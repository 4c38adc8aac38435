package io.embeddedcluster.redis.internal.persistence;

import io.embeddedcluster.internal.host.Disk;
import io.embeddedcluster.internal.host.DiskException;
import io.embeddedcluster.internal.host.DiskFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files of an append-only file. A base has all data of one moment. Increments have the effects since then. All files are numbered. Only the
 * newest base counts, and the increments that follow it without a gap.
 *
 * <p>A real server keeps this list in a manifest. Here, the renaming of a new base is the moment at which it replaces all older files.
 */
final class AofFiles {

    private static final int NUMBER_DIGITS = 9;
    private static final String FOLDER = "appendonlydir/";
    private static final String BASE = FOLDER + "base.";
    private static final String INCREMENT = FOLDER + "incr.";
    private static final String UNFINISHED = FOLDER + "temp.";

    private final Disk disk;
    private int lastNumber;
    private @Nullable DiskFile lastLoaded;

    AofFiles(Disk disk) {
        this.disk = disk;
        disk.list(UNFINISHED).forEach(disk::delete);
        disk.list(FOLDER).forEach(name -> lastNumber = Math.max(lastNumber, number(name)));
    }

    /** Returns the files with the data of the last run, in the order of loading. Deletes increments whose base was never finished. */
    List<DiskFile> toLoad() {
        List<DiskFile> files = new ArrayList<>();
        List<String> bases = disk.list(BASE);
        int next = 1;
        if (!bases.isEmpty()) {
            String newest = bases.get(bases.size() - 1);
            files.add(disk.open(newest));
            next = number(newest);
        }
        while (disk.exists(name(INCREMENT, next))) {
            lastLoaded = disk.open(name(INCREMENT, next));
            files.add(lastLoaded);
            next++;
        }
        int end = next;
        disk.list(INCREMENT).stream().filter(name -> number(name) > end).forEach(disk::delete);
        lastNumber = end - 1;
        return files;
    }

    /**
     * Returns the increment in which a new run continues: the last one of the run before. So a sync also covers what that run has written but not
     * synced. In a new increment, a loss of power could take earlier writes and leave later ones.
     */
    DiskFile continued() {
        return lastLoaded != null ? lastLoaded : addIncrement(true);
    }

    /**
     * Returns a new increment.
     *
     * @param followsOthers whether it counts together with the older files; otherwise only after {@link #replaceBefore}
     */
    DiskFile addIncrement(boolean followsOthers) {
        lastNumber += followsOthers ? 1 : 2;
        return disk.open(name(INCREMENT, lastNumber));
    }

    /**
     * Writes a base that replaces all files before the last increment.
     *
     * @param whenWritten receives the length of the base. If it is empty, the disk has failed, and the older files still count
     */
    void replaceBefore(Consumer<Consumer<ByteBuffer>> snapshot, Consumer<OptionalLong> whenWritten) {
        int number = lastNumber;
        String unfinished = name(UNFINISHED, number);
        DiskFile base = disk.open(unfinished);
        try {
            snapshot.accept(base::append);
        } catch (DiskException full) {
            disk.delete(unfinished);
            whenWritten.accept(OptionalLong.empty());
            return;
        }
        base.sync(failure -> {
            if (failure == null) {
                disk.rename(unfinished, name(BASE, number));
                disk.list(FOLDER).stream().filter(name -> number(name) < number).forEach(disk::delete);
            }
            whenWritten.accept(failure == null ? OptionalLong.of(base.length()) : OptionalLong.empty());
        });
    }

    private static String name(String prefix, int number) {
        String digits = Long.toString(number); // the first String.format costs a new JVM much time
        return prefix + "0".repeat(Math.max(0, NUMBER_DIGITS - digits.length())) + digits;
    }

    private static int number(String name) {
        return Integer.parseInt(name.substring(name.lastIndexOf('.') + 1));
    }
}
