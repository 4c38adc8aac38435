package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.bean.SpringSystem;
import io.embeddedcluster.world.RunningCluster;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.PropertySource;

/** Offers the addresses of one cluster under the keys of the stand-alone programs, as in {@code ${embeddedcluster.bootstrap.servers}}. */
final class Placeholders extends PropertySource<Supplier<RunningCluster>> {
    static final String PREFIX = "embeddedcluster.";

    Placeholders(SpringSystem<?> system, Supplier<RunningCluster> cluster) {
        super(ClusterBeans.NAME_PREFIX + system.name() + ".placeholders", cluster);
    }

    @Override
    public @Nullable Object getProperty(String name) {
        if (!name.startsWith(PREFIX)) {
            return null;
        }
        RunningCluster cluster = getSource().get();
        return ClusterParts.of(cluster).addresses().directProperties(cluster).get(name.substring(PREFIX.length()));
    }
}
