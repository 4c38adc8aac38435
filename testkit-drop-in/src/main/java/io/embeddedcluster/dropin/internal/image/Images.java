package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.sql.internal.server.PostgresPrograms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The images that this module serves. */
public final class Images {

    // Reference drop-in#images: `apache/kafka`, `apache/kafka-native`, `confluentinc/cp-kafka`,
    // `confluentinc/confluent-local`, `bitnami/kafka`, `bitnamilegacy/kafka` | its Kafka | The `KAFKA_…` variables
    // apply. The broker can use an external ZooKeeper, and can advertise the address of a proxy. [SASL, TLS and
    // clusters of several containers](#kafka) work too
    static final String KAFKA = "apache/kafka(-native)?|confluentinc/(cp-kafka|confluent-local)|bitnami(legacy)?/kafka";
    // Reference drop-in#images: `zookeeper`, `confluentinc/cp-zookeeper`, `bitnami/zookeeper`,
    // `bitnamilegacy/zookeeper` | its ZooKeeper 3.9 | The environment variables for the client port, `tickTime`,
    // `initLimit`, `syncLimit`, `maxClientCnxns` and the four-letter commands apply, and so does `ZOO_CFG_EXTRA`
    static final String ZOOKEEPER = "zookeeper|confluentinc/cp-zookeeper|bitnami(legacy)?/zookeeper";
    static final String JMS = "apache/(activemq|activemq-classic|activemq-artemis|artemis)";
    // Reference drop-in#images: `redis`, `valkey/valkey`, `bitnami/redis`, `bitnami/valkey`, `bitnamilegacy/redis`,
    // `bitnamilegacy/valkey` | its Redis or Valkey | The arguments of `redis-server` apply, also if `sh -c` wraps this
    // one command. A config file and Bitnami's password variable apply too. The server can be [a Redis Cluster of one
    // node](#redis)
    private static final String REDIS = "(bitnami(legacy)?/)?redis";
    static final String VALKEY = "(valkey|bitnami(legacy)?)/valkey";

    // Reference drop-in#images: `rabbitmq`, `heidiks/rabbitmq-delayed-message-exchange` | its RabbitMQ, with the
    // management API | The variables `RABBITMQ_DEFAULT_…`, [`rabbitmq.conf`](rabbitmq.md#settings), `conf.d` and a file
    // of definitions apply. The testkit refuses the variables `RABBITMQ_SSL_…` and a config file in Erlang's syntax.
    // You can enable a plugin that the testkit lacks, but its first use fails
    private static final String RABBITMQ = "rabbitmq|heidiks/rabbitmq-delayed-message-exchange";

    /** The servers of one system can connect to each other. */
    private static final List<String> SYSTEMS =
            List.of(KAFKA + "|" + KafkaServers.REDPANDA + "|" + ZOOKEEPER, REDIS + "|" + VALKEY, RABBITMQ, JMS);

    private Images() {}

    /** {@return whether a container may connect to a broker} A database does not, and neither does a broker of another system. */
    public static boolean mayUse(ImageName client, ImageName broker) {
        return DatabaseImage.of(client).isEmpty()
                && SYSTEMS.stream().filter(client::is).allMatch(broker::is);
    }

    /** {@return the function that starts servers instead of an image; it throws an {@link IllegalArgumentException} if it refuses the recipe} */
    public static Optional<Function<Recipe, Servers>> find(ImageName image) {
        Map<String, Function<Recipe, Servers>> all = Map.of(
                KAFKA + "|" + KafkaServers.REDPANDA,
                KafkaServers::start,
                ZOOKEEPER,
                ZooKeeperServers::start,
                RegistryServers.IMAGE,
                RegistryServers::start,
                REDIS + "|" + VALKEY,
                RedisServers::start,
                "grokzen/redis-cluster",
                RedisServers::startCluster,
                RABBITMQ,
                RabbitServers::start,
                JMS,
                Images::startJms,
                // Reference drop-in#postgresql-without-docker: settings that apply | the user and password, the name of
                // the database, `POSTGRES_INITDB_ARGS`, arguments of the form `-c name=value`, `withInitScript`, and
                // `*.sql` files in `/docker-entrypoint-initdb.d`
                // Reference drop-in#postgresql-without-docker: features that the testkit refuses | shell scripts, TLS,
                // config files, `COPY … FROM stdin` in a script, and each backslash command of psql except `\connect`
                // Reference drop-in#postgresql-without-docker: SQL and options that could access your files or run
                // programs | PostgreSQL runs directly on your machine, so the testkit [refuses
                // them](databases.md#refused-statements). It cannot detect all such SQL, and prints this limit when the
                // container starts
                // Reference drop-in#postgresql-without-docker: an error in a script in `/docker-entrypoint-initdb.d` |
                // The failure shows PostgreSQL's message, the name of the script, and the line
                // Reference drop-in#postgresql-without-docker: your PostgreSQL binaries are older than the tag of the
                // image, and you let the testkit [ignore the version](#what-you-can-ignore) | Your SQL may fail because
                // it needs the newer release. So the testkit adds a hint about the older release to errors of scripts,
                // and to errors about unknown syntax, functions, columns and options
                // Reference drop-in#postgresql-without-docker: the encoding of the file of `withInitScript` |
                // Testcontainers itself reads this file as UTF-8, and replaces invalid bytes without a message
                "postgres",
                PostgresServers::start,
                "shopify/toxiproxy",
                ProxyServers::new,
                "testcontainers/ryuk",
                recipe -> new ReaperServers());
        return all.entrySet().stream()
                .filter(entry -> image.is(entry.getKey()) && lack(image).isEmpty())
                .map(Map.Entry::getValue)
                .findFirst();
    }

    // Reference drop-in#images: `postgres` | a real PostgreSQL, as a process on your machine | The section [PostgreSQL
    // without Docker](#postgresql-without-docker) lists the settings that apply
    // Reference drop-in#releases: PostgreSQL | the major release of [the PostgreSQL binaries that you
    // supply](../databases.md#postgresql-without-docker) | For a tag without a number, such as `latest`, the binaries
    // must be PostgreSQL 18 or newer
    /** {@return what the user must add, so that this module can serve an image} */
    public static Optional<String> lack(ImageName image) {
        return Optional.of(PostgresPrograms.EXPECTED).filter(any -> image.is("postgres") && !PostgresPrograms.exist());
    }

    // Reference drop-in#containers-that-run-in-docker: Toxiproxy, Confluent's schema registry, or a broker in a
    // Testcontainers `Network` | Other containers in Docker may need to reach it, and they cannot reach the testkit's
    // servers
    /** {@return whether the image runs in Docker if there is a Docker} It serves other containers, or its version or its addresses matter. */
    public static boolean prefersDocker(ImageName image) {
        return image.is("shopify/toxiproxy|postgres|grokzen/redis-cluster|" + RegistryServers.IMAGE) || isReaper(image);
    }

    /** {@return whether Testcontainers itself starts this image, to remove the other containers after the tests} */
    public static boolean isReaper(ImageName image) {
        return image.is("testcontainers/ryuk");
    }

    // Reference drop-in#containers-that-run-in-docker: Redis other than 7, and Valkey other than 7 and 8. This includes
    // the tag `latest` | The testkit's server has only a part of the features of these releases. But if your code uses
    // the class `DropIn` to [inject faults](../drop-in.md#add-faults), the testkit replaces the container anyway,
    // because only its own servers support all faults. The testkit looks for such code only in the folders of your
    // class path, and not in jars
    /** {@return whether the image has another major release than Redis 7, of which our servers have only a part} */
    public static boolean differs(ImageName image) {
        int major = image.release().orElse(0) / 100;
        return (image.is(REDIS) && major != 7) || (image.is(VALKEY) && major != 7 && major != 8);
    }

    /** {@return a container without a server} */
    public static Servers empty() {
        return new EmptyServers("an empty container", List.of());
    }

    private static Servers startJms(Recipe recipe) {
        if (!Settings.has("io.embeddedcluster.jms.JmsCluster")) {
            throw new IllegalArgumentException(
                    "a JMS broker (expected: the test dependency io.embeddedcluster:testkit-jms, in the version of testkit-drop-in)");
        }
        return JmsServers.start(recipe);
    }
}
