package io.embeddedcluster.redis.internal.real;

import java.util.Map;
import java.util.Optional;

/**
 * The real servers that a test asks for.
 *
 * @param serverCount the masters come first; the other servers are replicas, one for each master in turn
 * @param config of all servers, by the names in {@code redis.conf}
 * @param seed 0 for a random seed
 */
public record ServerPlan(boolean isCluster, int masterCount, int serverCount, Map<String, String> config, long seed) {

    Optional<String> password() {
        return Optional.ofNullable(config.get("requirepass")).filter(password -> !password.isEmpty());
    }
}
