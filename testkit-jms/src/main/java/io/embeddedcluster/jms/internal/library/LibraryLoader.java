package io.embeddedcluster.jms.internal.library;

import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.internal.library.JarLoader;
import io.embeddedcluster.internal.library.Jars;
import io.embeddedcluster.jms.internal.bridge.Broker;
import io.embeddedcluster.jms.internal.bridge.BrokerListener;
import io.embeddedcluster.jms.internal.bridge.BrokerSpec;
import io.embeddedcluster.jms.internal.bridge.LibraryLog;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Defines the classes of a library and of its adapter. They see only the JDK and the bridge, and never the user's client.
 *
 * <p>One loader serves all clusters of the JVM, because loading is most of a first start. While no cluster runs, nothing holds the loader.
 *
 * <p>Threading: any thread.
 */
final class LibraryLoader extends JarLoader implements LibraryLog {

    private static final Log LOGGER = Log.named("io.embeddedcluster.jms.broker");
    private static final String INTERNAL = "io.embeddedcluster.jms.internal.";
    private static final String LOG_SERVICE = "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";
    private static final String CONNECTOR = "org.apache.activemq.artemis.core.remoting.impl.netty.NettyConnector";
    private static final ClassLoader TESTKIT = LibraryLoader.class.getClassLoader();
    private static final Map<String, WeakReference<LibraryLoader>> LOADERS = new HashMap<>();

    static {
        registerAsParallelCapable();
    }

    private final Library library;
    private final Jars jars;
    private final Object users = new Object();
    private int userCount;
    private volatile @Nullable Broker latest;

    private LibraryLoader(Library library, Jars jars) {
        super("embedded-jms-" + library.name().toLowerCase(Locale.ROOT), jars, TESTKIT, INTERNAL);
        this.library = library;
        this.jars = jars;
    }

    /** {@return the loader of a library, which the caller must {@link #release}} */
    static LibraryLoader acquire(Library library, Optional<Path> home) throws IOException {
        String key = library + home.map(Path::toString).orElse("");
        LibraryLoader loader;
        synchronized (LOADERS) {
            WeakReference<LibraryLoader> known = LOADERS.get(key);
            loader = known == null ? null : known.get();
            if (loader == null) {
                loader = new LibraryLoader(
                        library, home.isPresent() ? library.readHome(home.get()) : library.readBundle(TESTKIT));
                LOADERS.put(key, new WeakReference<>(loader));
            }
        }
        synchronized (loader.users) {
            loader.userCount++;
        }
        return loader;
    }

    /** Ends the shared threads of the library if the caller was its last user. A new user waits for this. */
    void release() throws Exception {
        synchronized (users) {
            Broker stopped = latest;
            if (--userCount == 0 && stopped != null) {
                latest = null;
                stopped.releaseSharedThreads();
            }
        }
    }

    String version() {
        return library.version(jars).orElseThrow();
    }

    /** {@return what to do about a class of the library that is missing, or that does not fit the adapter} */
    IllegalStateException explain(LinkageError misfit) {
        return new IllegalStateException(
                "the testkit cannot use the jars of version " + version() + ": " + misfit
                        + " (expected: a complete release in " + library.homeSetting() + ", or no such setting)",
                misfit);
    }

    /** {@return a broker that does not run yet} */
    Broker newBroker(BrokerSpec spec, Path folder, BrokerListener listener) throws ReflectiveOperationException {
        Broker broker = loadClass(INTERNAL + library.adapter())
                .asSubclass(Broker.class)
                .getConstructor(BrokerSpec.class, Path.class, BrokerListener.class)
                .newInstance(spec, folder, listener);
        latest = broker;
        return broker;
    }

    @Override
    protected byte[] changed(String className, byte[] code) {
        return className.equals(CONNECTOR + "Factory") ? withPartnerConnector(code) : code;
    }

    /** Makes the connector factory of Artemis create a subclass of its connector; {@code PartnerConnector} says why. */
    private static byte[] withPartnerConnector(byte[] factory) {
        return new String(factory, StandardCharsets.ISO_8859_1)
                .replace(constant(CONNECTOR), constant(INTERNAL + "artemis.PartnerConnector"))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** {@return the name of a class as an entry of a constant pool: a tag, two bytes of length, and the text} */
    private static String constant(String className) {
        return "\1\0" + (char) className.length() + className.replace('.', '/');
    }

    @Override
    protected List<byte[]> files(String name) {
        return name.equals(LOG_SERVICE)
                ? List.of((INTERNAL + "adapter.BrokerLogs").getBytes(StandardCharsets.UTF_8))
                : super.files(name);
    }

    @Override
    public boolean isOn(boolean isDetail) {
        return isDetail ? LOGGER.isTraceEnabled() : LOGGER.isDebugEnabled();
    }

    @Override
    public void write(boolean isDetail, String line, Optional<Throwable> cause) {
        if (isDetail) {
            LOGGER.trace("{}", line, cause.orElse(null));
        } else {
            LOGGER.debug("{}", line, cause.orElse(null));
        }
    }
}
