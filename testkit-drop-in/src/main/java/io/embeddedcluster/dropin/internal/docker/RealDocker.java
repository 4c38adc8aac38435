package io.embeddedcluster.dropin.internal.docker;

import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.transport.DockerHttpClient;
import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.dropin.internal.served.Settings;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientImpl;

/** The Docker that Testcontainers would use without this module. Threading: any thread. */
record RealDocker(DockerClientProviderStrategy strategy, DockerClientImpl client) {
    private static final Duration PULL_LIMIT = Duration.ofMinutes(30);

    private static final class Holder {
        static final Optional<RealDocker> FOUND = search();

        /** Testcontainers must get the same host for as long as its containers live. */
        static final boolean RELAYS = Settings.linksAllBrokers();
    }

    static Optional<RealDocker> find() {
        return Holder.FOUND;
    }

    /** Testcontainers logs an error if its own search fails, so it searches only if a Docker is reachable. */
    private static Optional<RealDocker> search() {
        List<DockerClientProviderStrategy> others = ServiceLoader.load(DockerClientProviderStrategy.class).stream()
                .filter(provider -> !provider.type().getName().equals(DropInStrategy.class.getName()))
                .map(ServiceLoader.Provider::get)
                .collect(Collectors.toCollection(ArrayList::new));
        if (others.stream().noneMatch(strategy -> answers(strategy, "isApplicable") && answers(strategy, "test"))) {
            return Optional.empty();
        }
        try {
            DockerClientProviderStrategy strategy = DockerClientProviderStrategy.getFirstValidStrategy(others);
            return Optional.of(new RealDocker(strategy, (DockerClientImpl) strategy.getDockerClient()));
        } catch (IllegalStateException doesNotWork) {
            return Optional.empty();
        }
    }

    private static boolean answers(DockerClientProviderStrategy strategy, String question) {
        try {
            Method method = DockerClientProviderStrategy.class.getDeclaredMethod(question);
            method.setAccessible(true);
            return (Boolean) method.invoke(strategy);
        } catch (InvocationTargetException hasNoSocket) {
            return false;
        } catch (NoSuchMethodException isOld) {
            return true; // Testcontainers 1.15 tests a strategy only in its own search
        } catch (ReflectiveOperationException e) {
            throw Settings.misfit("Testcontainers", e);
        }
    }

    /** {@return the host of all containers, for Testcontainers has only one} */
    String host() {
        return Objects.requireNonNullElse(strategy.getDockerHostIpAddress(), "localhost");
    }

    /** {@return whether clients would look for served ports on this machine} */
    boolean isLocal() {
        return isLoopback() || isRelayed();
    }

    private boolean isLoopback() {
        return host().equals("localhost") || host().equals("127.0.0.1");
    }

    // Reference drop-in#links-to-brokers-in-docker: Docker runs on another host, as in a CI job inside a container |
    // `getHost()` returns `localhost`, and the testkit's proxies forward each mapped TCP port to Docker's host. Other
    // containers cannot reach these proxies, so connect containers to each other through a `Network`, not through
    // mapped ports
    /** {@return whether each published port of another host has a port of ours in front of it} */
    boolean isRelayed() {
        return Holder.RELAYS && !isLoopback();
    }

    /** {@return the host that the tests get} */
    String shownHost() {
        return isRelayed() ? "localhost" : host();
    }

    /** {@return the address of a published port} */
    String address(String port) {
        return (isLoopback() ? "127.0.0.1" : host()) + ":" + port;
    }

    /** {@return the version of the API, and the logins for registries} */
    DockerClientConfig config() {
        try {
            Field config = DockerClientImpl.class.getDeclaredField("dockerClientConfig");
            config.setAccessible(true);
            return (DockerClientConfig) config.get(client);
        } catch (ReflectiveOperationException e) {
            throw Settings.misfit("Testcontainers", e);
        }
    }

    DockerHttpClient.Response execute(DockerHttpClient.Request request) {
        DockerWaits.begin();
        return Objects.requireNonNull(client.getHttpClient()).execute(request);
    }

    /** Testcontainers has not pulled an image that this module has offered. */
    void pull(ImageName image) {
        DockerWaits.begin();
        try {
            var unusedPresent = client.inspectImageCmd(image.toString()).exec();
        } catch (NotFoundException isMissing) {
            try {
                if (!client.pullImageCmd(image.repository())
                        .withTag(image.tag())
                        .start()
                        .awaitCompletion(PULL_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                    throw new IllegalStateException(
                            "Docker has not pulled " + image + " within " + PULL_LIMIT.toMinutes() + " minutes",
                            isMissing);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while Docker pulled " + image, e);
            }
        }
    }
}
