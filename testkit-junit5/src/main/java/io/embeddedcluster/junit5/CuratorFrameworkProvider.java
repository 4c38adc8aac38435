package io.embeddedcluster.junit5;

import io.embeddedcluster.internal.engine.DurationText;
import io.embeddedcluster.internal.junit.InjectedResource;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/**
 * Creates Curator clients that are started and connected. Their configs have the names that Curator's builder and retry policy use. All
 * configs of the ZooKeeper client are allowed too.
 */
final class CuratorFrameworkProvider implements ResourceProvider {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

    /** Enough time to elect a leader and to connect to it, even on a slow machine. */
    private static final Map<String, String> DEFAULTS = new TreeMap<>(Map.of(
            "baseSleepTimeMs", "50",
            "connectionTimeoutMs", "5000",
            "maxCloseWaitMs", "1000",
            "maxRetries", "10",
            "maxSleepMs", "1000",
            "namespace", "",
            "sessionTimeoutMs", "10000"));

    @Override
    public InjectedResource provide(ResourceRequest request) {
        CuratorFramework curator = build(request);
        curator.start();
        awaitConnection(curator, request);
        return new InjectedResource(curator, curator);
    }

    private static CuratorFramework build(ResourceRequest request) {
        Map<String, String> values = new TreeMap<>(DEFAULTS);
        Map<String, String> zooKeeper = new TreeMap<>();
        request.config().forEach((key, value) -> {
            if (values.replace(key, value) == null) {
                zooKeeper.put(key, value);
            }
        });
        return CuratorFrameworkFactory.builder()
                .connectString(request.cluster().quorumConnectString())
                .sessionTimeoutMs(number(values, "sessionTimeoutMs", 1))
                .connectionTimeoutMs(number(values, "connectionTimeoutMs", 1))
                .maxCloseWaitMs(number(values, "maxCloseWaitMs", 0))
                .namespace(values.getOrDefault("namespace", ""))
                .retryPolicy(new ExponentialBackoffRetry(
                        number(values, "baseSleepTimeMs", 0),
                        number(values, "maxRetries", 0),
                        number(values, "maxSleepMs", 0)))
                .zkClientConfig(ZooKeeperClientConfig.of(zooKeeper, DEFAULTS.keySet()))
                .build();
    }

    private static int number(Map<String, String> values, String key, int lowest) {
        String value = values.getOrDefault(key, "");
        try {
            int number = Integer.parseInt(value);
            if (number >= lowest) {
                return number;
            }
        } catch (NumberFormatException e) {
            // refused below, like a number that is too low
        }
        throw new ExtensionConfigurationException(
                "@ClientConfig: " + key + ": \"" + value + "\" (expected: a number, at least " + lowest + ")");
    }

    private static void awaitConnection(CuratorFramework curator, ResourceRequest request) {
        try {
            if (curator.blockUntilConnected(Math.toIntExact(CONNECT_TIMEOUT.toMillis()), TimeUnit.MILLISECONDS)) {
                return;
            }
            curator.close();
        } catch (InterruptedException e) {
            curator.close();
            Thread.currentThread().interrupt();
            throw new ParameterResolutionException(
                    "interrupted while waiting until the Curator client is connected", e);
        }
        throw new ParameterResolutionException("the Curator client was not connected after "
                + DurationText.of(CONNECT_TIMEOUT) + "\n" + request.cluster().describe());
    }
}
