package io.embeddedcluster.redis;

import org.junit.jupiter.api.Tag;

/** The same faults act on real servers. */
@Tag("redis-server")
@Tag("comparison")
class RealMaintenanceTest extends MaintenanceTest {

    @Override
    RedisClusterBuilder servers() {
        return super.servers().engine("redis");
    }
}
