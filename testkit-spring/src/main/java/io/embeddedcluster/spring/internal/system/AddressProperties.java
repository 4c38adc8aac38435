package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.bean.SpringSystem;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * Replaces the properties from which an application can make clients of its own. Otherwise these clients would reach its real servers. The cluster
 * starts when the application first reads a value.
 */
final class AddressProperties extends EnumerablePropertySource<Object> {
    private final ConfigurableEnvironment environment;
    private final Map<String, Supplier<? extends @Nullable String>> values = new LinkedHashMap<>();
    private final ReplacementNotice notice;

    private AddressProperties(String system, ConfigurableEnvironment environment) {
        super(ClusterBeans.NAME_PREFIX + system + ".addresses");
        this.environment = environment;
        this.notice =
                new ReplacementNotice(environment, getName(), name -> find(name).isPresent());
    }

    // Reference spring#setup: the Spring properties that the testkit overwrites | the bootstrap servers of Kafka and
    // Spring Cloud Stream, and the hosts, ports, URLs and nodes of Redis and RabbitMQ
    /** {@return an empty source that comes before the application's own properties} */
    static AddressProperties addTo(ConfigurableApplicationContext context, SpringSystem<?> system) {
        AddressProperties properties = new AddressProperties(system.name(), context.getEnvironment());
        context.getEnvironment().getPropertySources().addFirst(properties);
        return properties;
    }

    /** @param value returns null if the application keeps its own value */
    AddressProperties set(String name, Supplier<? extends @Nullable String> value) {
        values.put(name, value);
        return this;
    }

    /** As {@link #set}, unless this source has the name already. */
    void setIfAbsent(String name, Supplier<? extends @Nullable String> value) {
        values.putIfAbsent(name, value);
    }

    /** Sets {@code host} and {@code port} behind a prefix. */
    AddressProperties setHostAndPort(String prefix, Supplier<ClusterNode> node) {
        Supplier<URI> address = () -> URI.create("tcp://" + node.get().address());
        return set(prefix + "host", () -> address.get().getHost())
                .set(prefix + "port", () -> Integer.toString(address.get().getPort()));
    }

    /** Sets a property only if the application has it, because its presence changes what Spring Boot does. */
    AddressProperties replace(String name, Supplier<? extends @Nullable String> value) {
        return ClusterBeans.hasOwnProperty(environment, name, name + "[0]") ? set(name, value) : this;
    }

    @Override
    public String[] getPropertyNames() {
        return values.keySet().toArray(String[]::new);
    }

    @Override
    public @Nullable Object getProperty(String name) {
        Optional<Supplier<? extends @Nullable String>> value = find(name);
        if (value.isEmpty()) {
            return null;
        }
        notice.printOnce();
        return value.get().get();
    }

    /** A placeholder can spell a name as {@code bootstrapServers}. */
    private Optional<Supplier<? extends @Nullable String>> find(String name) {
        return !name.startsWith("spring.") && !name.startsWith("rocketmq.")
                ? Optional.empty()
                : values.entrySet().stream()
                        .filter(entry -> entry.getKey().replace("-", "").equalsIgnoreCase(name.replace("-", "")))
                        .findFirst()
                        .map(Map.Entry::getValue);
    }
}
