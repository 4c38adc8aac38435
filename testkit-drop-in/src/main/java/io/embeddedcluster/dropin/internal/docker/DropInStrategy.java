package io.embeddedcluster.dropin.internal.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Info;
import io.embeddedcluster.dropin.internal.served.Settings;
import java.lang.reflect.Field;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DefaultDockerClientConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientImpl;

/** Gives Testcontainers a client whose requests never leave the JVM, unless they are for a real Docker. Testcontainers loads this class as a service. */
public final class DropInStrategy extends DockerClientProviderStrategy {
    private static final URI NOWHERE = URI.create("unix:///var/run/docker.sock");

    private static @Nullable DockerClient client;

    /** Called by Testcontainers. */
    public DropInStrategy() {}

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
        return Settings.isOn();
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
                    .orElseGet(DropInStrategy::newClient);
        }
        return client;
    }

    private static DockerClient newClient() {
        Optional<RealDocker> real = RealDocker.find();
        return DockerClientImpl.getInstance(
                real.map(RealDocker::config)
                        .orElseGet(() -> DefaultDockerClientConfig.createDefaultConfigBuilder()
                                .withDockerHost(NOWHERE.toString())
                                .withDockerTlsVerify(false)
                                .build()),
                new DockerApi(real));
    }
}
