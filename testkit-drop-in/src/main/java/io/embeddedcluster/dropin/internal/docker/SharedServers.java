package io.embeddedcluster.dropin.internal.docker;

import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.bridge.Bridge;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;

/**
 * Quarkus loads its own copies of Testcontainers and of the testkit, and the switch cannot see the clusters of a copy.
 * This loader defines this package once more, between the copy of Testcontainers and the testkit of the class path.
 */
final class SharedServers extends ClassLoader {
    private static final String PACKAGE = SharedServers.class.getPackageName() + ".";

    private SharedServers() {
        super(SharedServers.class.getClassLoader());
    }

    /** {@return a strategy whose clusters the switch sees; empty if the test or the switch can use the clusters of this copy} */
    static Optional<DockerClientProviderStrategy> strategy() {
        try {
            boolean isCopy =
                    !getSystemClassLoader().loadClass(Bridge.class.getName()).equals(Bridge.class);
            return isCopy && (isOfDevServices() || Settings.isSwitchOn())
                    ? Optional.of(new SharedServers()
                            .loadClass(DropInStrategy.class.getName())
                            .asSubclass(DockerClientProviderStrategy.class)
                            .getConstructor()
                            .newInstance())
                    : Optional.empty();
        } catch (ClassNotFoundException isOnlyCopy) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw Settings.misfit("Testcontainers", e);
        }
    }

    /** observed: Quarkus 3.33 starts its Dev Services in a loader that no test can reach. */
    private static boolean isOfDevServices() {
        return String.valueOf(SharedServers.class.getClassLoader().getName()).startsWith("Augmentation");
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolves) throws ClassNotFoundException {
        if (!name.startsWith(PACKAGE)) {
            return (name.startsWith("io.embeddedcluster.") ? getSystemClassLoader() : getParent()).loadClass(name);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
