package io.embeddedcluster.corpus.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.UUID;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * An import can stop halfway, and its repeat stores the first rows again under new ids. The twin can stop too, but it stores each row under a fixed id.
 *
 * @see <a href="https://github.com/bookwyrm-social/bookwyrm/issues/679">bookwyrm-social/bookwyrm#679</a>
 *     The report differs: its rows are in a database.
 */
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class RepeatedImportDoublesRows extends Entry {

    record Archive(HostAndPort server, boolean isWrong) {
        void importAll(List<String> rows) {
            try (Jedis redis = new Jedis(server)) {
                for (String row : rows) {
                    redis.hset("rows", isWrong ? UUID.randomUUID().toString() : row, row);
                }
            }
        }

        List<String> rows() {
            try (Jedis redis = new Jedis(server)) {
                return redis.hvals("rows");
            }
        }
    }

    @ExploreTest
    void eachRowIsImported(RedisCluster redis) {
        Archive archive = new Archive(HostAndPort.from(redis.addresses()), isWrong);

        archive.importAll(ORDERS);

        assertThat(archive.rows()).containsExactlyInAnyOrderElementsOf(ORDERS);
    }
}
