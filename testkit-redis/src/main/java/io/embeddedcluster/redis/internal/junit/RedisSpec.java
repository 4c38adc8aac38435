package io.embeddedcluster.redis.internal.junit;

import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.KeyValues;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.redis.AppendFsync;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisClusterBuilder;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * The servers that an annotation asks for. Tests with an equal spec can share them.
 *
 * @param seed of the annotation or, without one, of the configuration parameter
 * @param hasHistory whether the annotation or the configuration parameter asks for a history
 */
public record RedisSpec(EmbeddedRedis annotation, long seed, boolean hasHistory) implements ClusterSpec<RedisCluster> {

    /** JUnit's configuration parameters for Redis. */
    public static final ConfigurationParameters PARAMETERS =
            new ConfigurationParameters("embeddedredis", () -> Set.of(HistorySetting.NAME));

    /**
     * Reads an annotation.
     *
     * @throws ExtensionConfigurationException if a value is not allowed
     */
    public static RedisSpec of(EmbeddedRedis annotation, ClusterDefaults defaults) {
        long seed = annotation.seed() != 0 ? annotation.seed() : defaults.seed();
        try {
            RedisSpec spec =
                    new RedisSpec(annotation, seed, HistorySetting.isOn(defaults.settings()) || annotation.history());
            spec.builder(); // refuses wrong values before anything starts
            return spec;
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public RedisCluster start() {
        return builder().start();
    }

    private RedisClusterBuilder builder() {
        RedisClusterBuilder builder = RedisCluster.builder().seed(seed).history(hasHistory);
        if (annotation.appendFsync() != AppendFsync.EVERYSEC) {
            builder.appendFsync(annotation.appendFsync());
        }
        if (!annotation.cluster()) {
            builder.singleServer();
        }
        if (annotation.masters() != EmbeddedRedis.DEFAULT) {
            builder.masters(annotation.masters());
        }
        if (annotation.replicasPerMaster() != EmbeddedRedis.DEFAULT) {
            builder.replicasPerMaster(annotation.replicasPerMaster());
        }
        KeyValues.parse("config", annotation.config()).forEach(builder::config);
        return builder;
    }
}
