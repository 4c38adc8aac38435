package io.embeddedcluster.internal.library;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Defines the classes of foreign jars, and the classes of a module that use them. They see only the JDK and the module's package {@code bridge}, and never
 * the user's libraries.
 *
 * <p>Threading: any thread.
 */
public class JarLoader extends ClassLoader {

    static {
        registerAsParallelCapable();
    }

    private final Jars jars;
    private final ClassLoader testkit;
    private final String ownPackages;

    /**
     * Makes a loader that has loaded nothing.
     *
     * @param testkit has the classes of the module
     * @param ownPackages the beginning of the names of these classes, with a dot at its end
     */
    @SuppressWarnings("this-escape") // the call of the superclass reaches no subclass
    public JarLoader(String name, Jars jars, ClassLoader testkit, String ownPackages) {
        super(name, getPlatformClassLoader());
        this.jars = jars;
        this.testkit = testkit;
        this.ownPackages = ownPackages;
        // A test runs with assertions, and a server in production without them.
        super.clearAssertionStatus();
    }

    /** {@return the code that the loader defines instead of the code in a jar} */
    protected byte[] changed(String className, byte[] code) {
        return code;
    }

    /** {@return the contents of all files with this name} */
    protected List<byte[]> files(String name) {
        return jars.read(name);
    }

    @Override
    protected final Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith(ownPackages + "bridge.")) {
            return testkit.loadClass(name);
        }
        String file = name.replace('.', '/') + ".class";
        Optional<byte[]> found = name.startsWith(ownPackages)
                ? ownFile(file)
                : files(file).stream().findFirst();
        byte[] code = changed(name, found.orElseThrow(() -> new ClassNotFoundException(name)));
        return defineClass(name, code, 0, code.length);
    }

    private Optional<byte[]> ownFile(String name) {
        try {
            return Jars.resource(testkit, name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected final @Nullable URL findResource(String name) {
        Enumeration<URL> all = findResources(name);
        return all.hasMoreElements() ? all.nextElement() : null;
    }

    @Override
    protected final Enumeration<URL> findResources(String name) {
        return Collections.enumeration(
                files(name).stream().map(contents -> url(name, contents)).toList());
    }

    private URL url(String name, byte[] contents) {
        try {
            return URL.of(new URI(getName(), null, "/" + name, null), new Resource(contents));
        } catch (MalformedURLException | URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Opens the URL of one file in memory. */
    private static final class Resource extends URLStreamHandler {

        private final byte[] contents;

        Resource(byte[] contents) {
            this.contents = contents;
        }

        @Override
        protected URLConnection openConnection(URL address) {
            return new URLConnection(address) {
                @Override
                public void connect() {
                    // The contents are at hand.
                }

                @Override
                public InputStream getInputStream() {
                    return new ByteArrayInputStream(contents);
                }
            };
        }
    }
}
