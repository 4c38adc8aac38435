package io.embeddedcluster.jms.internal.library;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.process.Janitor;
import io.embeddedcluster.internal.jvm.SkippedTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/** The real brokers of one cluster, with their library and their folder. Threading: any thread but an event loop. */
public final class Brokers implements AutoCloseable {

    private final LibraryLoader loader;
    private final Path folder;
    private final List<LibraryBroker> brokers = new CopyOnWriteArrayList<>();
    private final List<Throwable> defects = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /**
     * Finds the library, and begins without brokers.
     *
     * @param settings come before the settings of the JVM, for {@link Library#homeSetting}
     * @throws IllegalArgumentException if the setting names a folder without the library, or with an old version
     * @throws IllegalStateException if there is no setting, and the class path lacks the library
     */
    public Brokers(Library library, Map<String, String> settings) {
        Optional<Path> home = JvmSettings.value(library.homeSetting(), settings).map(Path::of);
        try {
            loader = LibraryLoader.acquire(library, home.map(Path::toAbsolutePath));
            // A test need not close its brokers. The files of a worker end with the worker, and a new process would
            // stop its jumps.
            folder = SkippedTime.isOn() ? Files.createTempDirectory("embedded-jms-") : Janitor.newFolder("jms-");
        } catch (IOException e) {
            throw new UncheckedIOException("a broker needs its jars and a temporary folder: " + e, e);
        }
    }

    /** {@return the version of the library} */
    public String version() {
        return loader.version();
    }

    /** Adds a broker with a store of its own. It is down until its start. */
    public LibraryBroker add(String name) {
        return addOn(new Store(loader, folder.resolve(name), defects));
    }

    /** Adds a broker that shares the store of another broker. The first to start is active, and the other waits for its end. */
    public LibraryBroker addOnStoreOf(LibraryBroker other) {
        return addOn(other.store());
    }

    private LibraryBroker addOn(Store store) {
        LibraryBroker broker = new LibraryBroker(store);
        brokers.add(broker);
        return broker;
    }

    /**
     * Ends all brokers, and deletes all files. A second call does nothing.
     *
     * @throws EngineException if a broker could not be copied or stopped, now or earlier
     */
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        List<Store> stores =
                brokers.stream().map(LibraryBroker::store).distinct().toList();
        stores.forEach(Store::refuseRuns);
        brokers.forEach(LibraryBroker::kill);
        // A thread of its own may call into the library, and goes on if the test's thread is interrupted.
        Store root = new Store(loader, folder, defects);
        stores.forEach(store -> root.execute(store::shutdown));
        root.execute(loader::release);
        root.execute(() -> Folders.delete(folder.toFile()));
        root.shutdown();
        if (!defects.isEmpty()) {
            throw new EngineException("a broker did not end cleanly: " + defects.get(0), defects.get(0));
        }
    }
}
