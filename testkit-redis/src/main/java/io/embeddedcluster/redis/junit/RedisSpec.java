package io.embeddedcluster.redis.junit;

import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.KeyValues;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.redis.AppendFsync;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisClusterBuilder;
import io.embeddedcluster.redis.internal.real.RedisProgram;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * The servers that an annotation asks for. Tests with an equal spec can share them.
 *
 * @param seed of the annotation or, without one, of the configuration parameter
 * @param settings of the run, which can select the engine
 * @param hasHistory whether the annotation or the configuration parameter asks for a history
 */
record RedisSpec(EmbeddedRedis annotation, long seed, boolean hasHistory, Map<String, String> settings)
        implements ClusterSpec<RedisCluster> {

    /** JUnit's configuration parameters for Redis. */
    static final ConfigurationParameters PARAMETERS = new ConfigurationParameters(
            "embeddedredis", () -> Set.of(HistorySetting.NAME, RedisProgram.ENGINE, RedisProgram.SERVER));

    /**
     * Reads an annotation.
     *
     * @throws ExtensionConfigurationException if a value is not allowed
     */
    static RedisSpec of(EmbeddedRedis annotation, ClusterDefaults defaults) {
        long seed = annotation.seed() != 0 ? annotation.seed() : defaults.seed();
        try {
            RedisSpec spec = new RedisSpec(
                    annotation,
                    seed,
                    HistorySetting.isOn(defaults.settings()) || annotation.history(),
                    defaults.settings());
            spec.builder(); // refuses wrong values before anything starts
            return spec;
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public RedisCluster start() {
        try {
            return builder().start();
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }

    private RedisClusterBuilder builder() {
        RedisClusterBuilder builder =
                Builders.withDefaultSettings(RedisCluster.builder().seed(seed).history(hasHistory), settings);
        if (!annotation.engine().isEmpty()) {
            builder.engine(annotation.engine());
        }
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
        KeyValues.parse("sentinelConfig", annotation.sentinelConfig()).forEach(builder::sentinelConfig);
        for (RedisUser user : annotation.users()) {
            builder.user(user.name(), user.password(), user.acls());
        }
        return builder.sentinels(annotation.sentinels()).tls(annotation.tls());
    }
}
