package io.embeddedcluster.dropin.internal.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Info;
import io.embeddedcluster.dropin.internal.served.Settings;
import java.lang.reflect.Field;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/** Gives Testcontainers a client whose requests never leave the JVM, unless they are for a real Docker. Testcontainers loads this class as a service. */
public final class DropInStrategy extends DockerClientProviderStrategy {
    private static final URI NOWHERE = URI.create("unix:///var/run/docker.sock");

    private static @Nullable DockerClient client;

    /** Called by Testcontainers. */
    public DropInStrategy() {}

    /** {@return whether Testcontainers has a transport that this module can replace} This class must also load in older releases. */
    public static boolean fitsRelease() {
        return Settings.has("org.testcontainers.dockerclient.TransportConfig");
    }

    /** Lets this strategy win against {@code DOCKER_HOST} and against the strategy that Testcontainers has remembered. */
    public static void install() {
        try {
            Field strategy = DockerClientFactory.class.getDeclaredField("strategy");
            strategy.setAccessible(true);
            if (strategy.get(DockerClientFactory.instance()) == null) {
                strategy.set(DockerClientFactory.instance(), new DropInStrategy());
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            throw Settings.misfit("Testcontainers", e);
        }
    }

    @Override
    public String getDescription() {
        return "testkit-drop-in";
    }

    @Override
    protected boolean isApplicable() {
        return Settings.isOn() && fitsRelease();
    }

    @Override
    protected int getPriority() {
        return Integer.MAX_VALUE;
    }

    /** Testcontainers would write the name of this class into the home folder, where other projects read it. */
    @Override
    protected boolean isPersistable() {
        return false;
    }

    @Override
    protected boolean test() {
        return true;
    }

    @Override
    public boolean allowUserOverrides() {
        return RealDocker.find()
                .map(real -> real.strategy().allowUserOverrides())
                .orElse(false);
    }

    @Override
    public @Nullable String getRemoteDockerUnixSocketPath() {
        return RealDocker.find()
                .map(real -> real.strategy().getRemoteDockerUnixSocketPath())
                .orElse(null);
    }

    @Override
    public TransportConfig getTransportConfig() {
        return RealDocker.find()
                .map(real -> real.strategy().getTransportConfig())
                .orElseGet(() -> TransportConfig.builder().dockerHost(NOWHERE).build());
    }

    @Override
    public synchronized String getDockerHostIpAddress() {
        return RealDocker.find().map(RealDocker::shownHost).orElse("localhost");
    }

    @Override
    public Info getInfo() {
        return getDockerClient().infoCmd().exec();
    }

    @Override
    public DockerClient getDockerClient() {
        try {
            return sharedClient();
        } catch (LinkageError e) {
            throw Settings.misfit("Testcontainers", e);
        }
    }

    private static synchronized DockerClient sharedClient() {
        if (client == null) {
            client = SharedServers.strategy()
                    .map(DockerClientProviderStrategy::getDockerClient)
                    .orElseGet(() -> DockerApi.newClient(NOWHERE));
        }
        return client;
    }
}
