package io.embeddedcluster.redis.junit;

import io.embeddedcluster.redis.AppendFsync;
import io.embeddedcluster.world.Lifetime;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a test class or method running Redis servers: by default, a cluster of three masters with a replica each.
 *
 * <pre>{@code
 * @EmbeddedRedis
 * class CartSurvivesFailoverTest {
 *
 *     @Test
 *     void cartIsKeptWhenItsMasterDies(RedisCluster redis, JedisCluster client) {
 *         client.set("cart:1", "coat");
 *         redis.await().isFullyReplicated();
 *         ClusterNode master = redis.masterOf("cart:1");
 *         master.kill();
 *         redis.await().masterOf("cart:1").isNot(master);
 *         assertThat(client.get("cart:1")).isEqualTo("coat");
 *     }
 * }
 * }</pre>
 *
 * <p>Methods and constructors can have a parameter of the type {@link io.embeddedcluster.redis.RedisCluster}, and parameters of these clients:
 *
 * <ul>
 *   <li>For a cluster: {@code JedisCluster} and {@code RedisClusterClient} of Jedis, or {@code RedisClusterClient} and
 *       {@code StatefulRedisClusterConnection} of Lettuce.
 *   <li>For one server: {@code JedisPooled} and {@code RedisClient} of Jedis, or {@code RedisClient} and {@code StatefulRedisConnection} of Lettuce.
 *   <li>For sentinels: {@code JedisSentinelPool}, {@code JedisSentineled} and {@code RedisSentinelClient} of Jedis, or {@code RedisClient} and
 *       {@code StatefulRedisConnection} of Lettuce.
 * </ul>
 *
 * <p>The connections of Lettuce have strings as keys and values. The clients come from your own project, with its version and the defaults of the
 * client. They are closed after the test.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(RedisExtension.class)
public @interface EmbeddedRedis {

    /** The default of a number: the value that the attribute names. */
    int DEFAULT = -1;

    /** {@return the number of masters, which share the keys; 3 by default, and 1 without a cluster} */
    int masters() default DEFAULT;

    /** {@return how many replicas copy each master; 1 by default, and 0 without a cluster} */
    int replicasPerMaster() default DEFAULT;

    /** {@return whether the servers are a Redis Cluster; if not, there is one master, which only sentinels replace} */
    boolean cluster() default true;

    /** {@return the number of sentinels; they need {@code cluster = false} and a replica} */
    int sentinels() default 0;

    /** {@return configs of all sentinels, each as {@code key=value}} {@link io.embeddedcluster.redis.RedisClusterBuilder#sentinelConfig} names them. */
    String[] sentinelConfig() default {};

    /** {@return whether the clients of servers and sentinels must use TLS; injected clients trust the nodes} */
    boolean tls() default false;

    /**
     * {@return the users as which clients must log in; injected clients log in as the first user}
     * {@link io.embeddedcluster.redis.RedisClusterBuilder#user} says which other users the servers have.
     */
    RedisUser[] users() default {};

    /** {@return when the servers sync their append-only files} With the default, they have these files only if {@link #config} has {@code appendonly=yes}. */
    AppendFsync appendFsync() default AppendFsync.EVERYSEC;

    /** {@return configs of all servers, each as {@code key=value}, named as in {@code redis.conf}} */
    String[] config() default {};

    /**
     * {@return whether the servers record what their clients ask and are answered} Then the failure of a test begins with the writes that were
     * lost. {@code embeddedcluster.history=true} switches this on for all tests.
     */
    boolean history() default false;

    /**
     * {@return which servers run: {@code embedded} for the servers of the testkit, or {@code redis} for processes of {@code redis-server} or {@code
     * valkey-server}} By default, the setting {@code embeddedredis.engine} decides. If the machine lacks the program, the test fails.
     */
    String engine() default "";

    /** {@return the seed of all random choices; 0 for a random seed} */
    long seed() default 0;

    /** {@return how long the servers live} */
    Lifetime lifetime() default Lifetime.CLASS;
}
