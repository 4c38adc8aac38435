package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.internal.host.live.TranslatedPort.Translator;
import io.embeddedcluster.world.RunningCluster;
import java.util.Map;
import java.util.Optional;

/** Gives instances and programs the addresses of a system. Threading: any thread but an event loop, unless a method says otherwise. */
public interface ClientAddresses {

    // Reference settings#addresses: Kafka, ZooKeeper | `bootstrap.servers`, `quorum.connect`, `schema.registry.url`
    // Reference settings#addresses: Redis | `redis.nodes`, `redis.url`, `redis.user`, `redis.password`, `redis.tls.ca`,
    // `redis.sentinels`, `redis.sentinel.master`, `redis.sentinel.password`
    // Reference settings#addresses: RabbitMQ | `rabbitmq.nodes`, `rabbitmq.user`, `rabbitmq.password`,
    // `rabbitmq.vhost`, and `rabbitmq.uri`, which is the URI of the first node
    // Reference settings#addresses: JMS | `jms.nodes` lists the brokers. `jms.url`, `jms.openwire.url` and
    // `jms.amqp.url` are URLs with which a client fails over between the brokers
    // Reference settings#addresses: RocketMQ | `rocketmq.namesrv.addr`
    // Reference settings#addresses: a ZeroMQ proxy that you have named `feed` | `zeromq.feed` is the endpoint for
    // sockets that connect, and `zeromq.feed.bind` is the endpoint for the socket that binds
    // Reference settings#addresses: a [TCP proxy](../junit.md#several-systems) that you have named `db` | `link.db` is
    // the address of the proxy. An [SQL proxy](../databases.md) has `sql.db.url` and `sql.db.address`
    /**
     * Returns the settings of an instance's clients.
     *
     * @param ports at which the instance reaches the nodes, by their names
     * @throws UnsupportedOperationException if an instance cannot use these servers
     */
    Map<String, String> properties(Map<String, Integer> ports);

    /** {@return what stands before each key of {@link #properties} for an instance, as in {@code east.}; empty unless the cluster has a name} */
    default String keyPrefix() {
        return "";
    }

    // Reference settings#addresses: For tests in other languages, the commands `run` and `explore` of [a stand-alone
    // program](programs.md) pass the same addresses in environment variables, such as `BOOTSTRAP_SERVERS`. The command
    // `start` prints the addresses, but no users or passwords, and neither `redis.url` nor `rabbitmq.uri`.
    /** {@return the addresses and logins for a client that is no instance, under the keys of the stand-alone programs} */
    Map<String, String> directProperties(RunningCluster cluster);

    /** {@return what replaces the addresses in the responses of a node, for one connection; empty if they have no addresses} Threading: any thread. */
    default Optional<Translator> translator(String node, Map<String, Integer> ports) {
        return Optional.empty();
    }

    /** {@return whether the clients use TLS} Then the {@link #translator} works inside the node, and otherwise in the instance. Threading: any thread. */
    default boolean hasTls() {
        return false;
    }
}
