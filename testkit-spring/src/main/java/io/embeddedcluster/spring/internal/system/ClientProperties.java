package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * Gives an application the settings with which its Kafka clients use TLS and log in, as {@code spring.kafka.properties}. The cluster starts
 * when the application first reads one of them.
 */
final class ClientProperties extends EnumerablePropertySource<Supplier<Cluster>> {

    private static final String PREFIX = "spring.kafka.properties.";

    private final ApplicationLogin login;
    private final List<String> names;

    ClientProperties(ApplicationLogin login, Supplier<Cluster> kafka) {
        super(ClusterBeans.NAME_PREFIX + "clientProperties", kafka);
        this.login = login;
        names = login.access().settingNames().stream().map(PREFIX::concat).toList();
    }

    @Override
    public String[] getPropertyNames() {
        return names.toArray(String[]::new);
    }

    @Override
    public @Nullable Object getProperty(String name) {
        return names.contains(name) && login.replaces(name.substring(PREFIX.length()))
                ? getSource().get().clientProperties().getProperty(name.substring(PREFIX.length()))
                : null;
    }
}
